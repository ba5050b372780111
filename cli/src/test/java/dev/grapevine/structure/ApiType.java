package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes what a type of the API promises to applications. */
record ApiType(Class<?> type) {
    private static final Pattern QUALIFIED_NAME = Pattern.compile("(?:[a-z]\\w*\\.)+[A-Z][\\w$]*");
    private static final Pattern JDK_PACKAGE = Pattern.compile("\\bjava\\.(?:[a-z]+\\.)+");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

    /**
     * A declaration that applications may depend on.
     *
     * @param name the type's simple name and the member's name, such as {@code Cluster.ask}
     * @param text the declaration with qualified names
     */
    record Signature(String name, String text) {
        Stream<String> namedTypes() {
            return QUALIFIED_NAME.matcher(text).results().map(MatchResult::group);
        }
    }

    /** Finds the types that are marked {@link PublicApi}, with their nested types. */
    static List<ApiType> all() {
        return SourceTree.javaFiles().stream()
                .filter(file -> SourceTree.read(file).contains("\n@PublicApi"))
                .flatMap(file -> withNested(load(file)))
                .sorted(Comparator.comparing(Class::getName))
                .map(ApiType::new)
                .toList();
    }

    private static Class<?> load(Path source) {
        String name = source.toString().replaceAll(".*/java/|\\.java$", "").replace('/', '.');
        try {
            return Class.forName(name, false, ApiType.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is not on the class path; add its module to cli/pom.xml", e);
        }
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        Stream<Class<?>> nested = Stream.of(type.getDeclaredClasses())
                .filter(inner -> Modifier.isPublic(inner.getModifiers()) && !inner.isAnnotationPresent(Internal.class))
                .flatMap(ApiType::withNested);
        return Stream.concat(Stream.of(type), nested);
    }

    /** Returns this type's lines in the file of signatures. Each line stands for itself, so that a diff is readable. */
    Stream<String> lines() {
        return signatures()
                .map(signature -> type.getName() + ": " + signature.text())
                .map(line -> JDK_PACKAGE.matcher(line).replaceAll("").replace("dev.grapevine.", ""));
    }

    /** Returns the lines that this type would have if it declared the members of its superclasses. */
    Stream<String> inheritedLines() {
        String name = type.getName().replace("dev.grapevine.", "");
        return Stream.<Class<?>>iterate(type.getSuperclass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(parent -> new ApiType(parent).lines())
                .filter(line -> !line.contains(": new("))
                .map(line -> name + line.substring(line.indexOf(": ")));
    }

    Stream<Signature> signatures() {
        // Indirect superclasses count too, so that a class can be put between two others.
        Stream<Type> superclasses = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .map(Class::getGenericSuperclass);
        Stream<String> supertypes = Stream.concat(superclasses, Stream.of(type.getGenericInterfaces()))
                .filter(Objects::nonNull)
                .map(Type::getTypeName)
                .filter(name -> !name.matches("java\\.lang\\.(Object|Record|Throwable|Enum<.*)"))
                .map(name -> "is a " + name);
        Stream<Signature> members = Stream.<Member[]>of(
                        type.getConstructors(), type.getDeclaredFields(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(ApiType::isPromised)
                .map(this::signature);
        return Stream.concat(
                Stream.concat(Stream.concat(Stream.of(header()), shape().stream()), supertypes)
                        .map(text -> new Signature(type.getSimpleName(), text)),
                members);
    }

    /** A new abstract method would break the application's implementations, so it changes the header. */
    private String header() {
        String header = type.toGenericString()
                .replace(type.getName(), type.getSimpleName())
                .replaceAll("\\b(public|abstract|static|sealed|non-sealed) ", "");
        if (!type.isInterface() || type.isSealed() || type.isAnnotation()) {
            return type.isEnum() || type.isRecord() ? header.replace("final ", "") : header;
        }
        return Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Method::getName)
                .sorted()
                .collect(joining(", ", header + " requires [", "]"));
    }

    /** A record pattern or a switch without a default depends on the whole list, so an addition changes this line. */
    private Optional<String> shape() {
        if (type.isRecord()) {
            return Optional.of(
                    list("components", Stream.of(type.getRecordComponents()).map(RecordComponent::getName)));
        } else if (type.isEnum()) {
            return Optional.of(list(
                    "constants", Stream.of(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name())));
        }
        return Optional.ofNullable(type.getPermittedSubclasses())
                .map(permitted -> list(
                        "permits",
                        Stream.of(permitted).map(Class::getSimpleName).sorted()));
    }

    private static String list(String kind, Stream<String> names) {
        return names.collect(joining(", ", kind + " [", "]"));
    }

    private static boolean isPromised(Member member) {
        return Modifier.isPublic(member.getModifiers())
                && !member.isSynthetic()
                && !OF_EVERY_OBJECT.contains(member.getName())
                && !((AnnotatedElement) member).isAnnotationPresent(Internal.class);
    }

    private Signature signature(Member member) {
        String declaration =
                member instanceof Field field ? field.toGenericString() : ((Executable) member).toGenericString();
        String text = declaration
                .replace(type.getName() + "(", "new(")
                .replace(type.getName() + "." + member.getName(), member.getName())
                .replaceAll("\\b(public|abstract|default|final|synchronized) ", "")
                .replaceAll(", ?", ", ");
        return new Signature(type.getSimpleName() + "." + member.getName().replace(type.getName(), "new"), text);
    }
}
