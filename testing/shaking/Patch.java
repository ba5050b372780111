import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassVisitor;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.MethodVisitor;
import jdk.internal.org.objectweb.asm.Opcodes;

/** Writes copies of two classes of the JDK, in which unpark and start end with a call of Yield.now. */
class Patch {
    public static void main(String[] args) throws IOException {
        for (String type : List.of("java/util/concurrent/locks/LockSupport", "java/lang/Thread")) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(type)
                    .accept(
                            new ClassVisitor(Opcodes.ASM8, writer) {
                                @Override
                                public MethodVisitor visitMethod(
                                        int access, String name, String descriptor, String signature, String[] thrown) {
                                    MethodVisitor method =
                                            super.visitMethod(access, name, descriptor, signature, thrown);
                                    return !name.matches("unpark|start")
                                            ? method
                                            : new MethodVisitor(Opcodes.ASM8, method) {
                                                @Override
                                                public void visitInsn(int opcode) {
                                                    if (opcode == Opcodes.RETURN) {
                                                        visitMethodInsn(
                                                                Opcodes.INVOKESTATIC,
                                                                "java/lang/Yield",
                                                                "now",
                                                                "()V",
                                                                false);
                                                    }
                                                    super.visitInsn(opcode);
                                                }
                                            };
                                }
                            },
                            0);
            Path file = Path.of(args[0], type + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, writer.toByteArray());
        }
    }
}
