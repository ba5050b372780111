import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes copies of two classes of the JDK, in which unpark and start end with a call of Yield.now. */
class Patch {
    public static void main(String[] args) throws IOException {
        ClassTransform yielding = ClassTransform.transformingMethodBodies(
                method -> method.methodName().stringValue().matches("unpark|start"), (code, element) -> {
                    if (element instanceof ReturnInstruction) {
                        code.invokestatic(ClassDesc.of("java.lang.Yield"), "now", ConstantDescs.MTD_void);
                    }
                    code.with(element);
                });
        ClassFile classes = ClassFile.of();
        for (String name : List.of("java/util/concurrent/locks/LockSupport.class", "java/lang/Thread.class")) {
            Path original = Path.of(URI.create("jrt:/java.base/" + name));
            Path file = Path.of(args[0], name);
            Files.createDirectories(file.getParent());
            Files.write(file, classes.transformClass(classes.parse(original), yielding));
        }
    }
}
