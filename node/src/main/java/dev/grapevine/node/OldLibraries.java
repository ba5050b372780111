package dev.grapevine.node;

import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the libraries that an application has in an older version than Grapevine is tested with. Such a library may fail only when a feature is first
 * used, or never, so it causes a warning and no refusal. The version comes from the name of the jar, which a shaded application does not keep.
 */
final class OldLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(OldLibraries.class);

    private static final List<Minimum> MINIMUMS = List.of(
            new Minimum("guava", "32.0.1", "com/google/common/base/Joiner"),
            new Minimum("snakeyaml", "2.2", "org/yaml/snakeyaml/Yaml"),
            new Minimum("jackson-core", "2.16.0", "com/fasterxml/jackson/core/JsonFactory"),
            new Minimum("jna", "5.13.0", "com/sun/jna/Native"),
            new Minimum("lz4-java", "1.10.1", "net/jpountz/lz4/LZ4Factory"),
            new Minimum("commons-compress", "1.27.1", "org/apache/commons/compress/archivers/ArchiveEntry"),
            new Minimum("commons-io", "2.16.1", "org/apache/commons/io/IOUtils"),
            new Minimum("commons-lang3", "3.16.0", "org/apache/commons/lang3/StringUtils"),
            new Minimum("re2j", "1.8", "com/google/re2j/Pattern"),
            new Minimum("icu4j", "72.1", "com/ibm/icu/text/Collator"),
            new Minimum("rocksdbjni", "11.8.1", "org/rocksdb/RocksDB"));

    private record Minimum(String artifact, String version, String anyClass) {
        Optional<String> shortfall(String url) {
            Matcher jar = Pattern.compile("/" + artifact + "-(\\d+(\\.\\d+)*)[^/]*\\.jar!")
                    .matcher(url);
            return jar.find() && Version.parse(jar.group(1)).compareTo(Version.parse(version)) < 0
                    ? Optional.of("library=" + artifact + " version=" + jar.group(1) + " minimum=" + version)
                    : Optional.empty();
        }
    }

    private OldLibraries() {}

    static void report() {
        for (String old : find(name -> String.valueOf(OldLibraries.class.getResource("/" + name)))) {
            LOG.warn(
                    "A library of this application is too old for Grapevine: {}. Set a newer version in the application's dependencyManagement",
                    old);
        }
    }

    /** Describes the old libraries, given a function that returns the URL of a class file. */
    static List<String> find(UnaryOperator<String> locator) {
        return MINIMUMS.stream()
                .flatMap(minimum -> minimum.shortfall(locator.apply(minimum.anyClass() + ".class")).stream())
                .toList();
    }
}
