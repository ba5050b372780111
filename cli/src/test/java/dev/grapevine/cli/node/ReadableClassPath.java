package dev.grapevine.cli.node;

import dev.grapevine.base.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A copy of the tests' class path that every user may read, which root's Maven repository and checkout need not be. */
record ReadableClassPath(String entries) {
    static ReadableClassPath copyInto(Path directory) throws IOException {
        List<String> copies = new ArrayList<>();
        Path lib = Files.setAttribute(Files.createDirectory(directory.resolve("lib")), "unix:mode", 0755);
        for (String name : ChildJvm.classPath().split(File.pathSeparator, -1)) {
            Path entry = Path.of(name);
            if (!name.isEmpty() && Files.exists(entry)) {
                Path top = lib.resolve(copies.size() + "-" + entry.getFileName());
                for (Path path : UsersPeer.tree(entry)) {
                    Files.setAttribute(Files.copy(path, top.resolve(entry.relativize(path))), "unix:mode", 0755);
                }
                copies.add(top.toString());
            }
        }
        return new ReadableClassPath(String.join(File.pathSeparator, copies));
    }

    /** Returns the command line of a JVM that starts quickly. */
    List<String> command(Class<?> main, Path temporary) {
        return List.of(
                ChildJvm.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                entries,
                main.getName());
    }
}
