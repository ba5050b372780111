package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiMethod;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;

/** The classes that docs/embed.md promises offer what they did when they were put into api.jar, whatever module they are in now. */
class ApiTest {
    private static final File BEFORE = new File("src/test/resources/api.jar");

    @Test
    void noPublicMethodIsGoneOrDifferent() throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);

        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(BEFORE, "before"), new JApiCmpArchive(today(), "today", "today.jar"));

        assertThat(classes).isNotEmpty().noneMatch(each -> each.getChangeStatus() == JApiChangeStatus.REMOVED);
        assertThat(classes)
                .flatMap(JApiClass::getMethods)
                .filteredOn(method -> !method.isBinaryCompatible() || !method.isSourceCompatible())
                .extracting(JApiMethod::toString)
                .isEmpty();
    }

    /** The same classes as this program has them. */
    private static byte[] today() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarFile before = new JarFile(BEFORE);
                JarOutputStream today = new JarOutputStream(bytes)) {
            for (JarEntry entry : before.stream().toList()) {
                try (InputStream type = ApiTest.class.getResourceAsStream("/" + entry.getName())) {
                    if (type != null) {
                        today.putNextEntry(new JarEntry(entry.getName()));
                        type.transferTo(today);
                    }
                }
            }
        }
        return bytes.toByteArray();
    }
}
