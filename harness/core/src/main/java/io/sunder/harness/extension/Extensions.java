package io.sunder.harness.extension;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions.Term;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The extensions on the class path. Their order does not depend on it, since a seed must give the same run everywhere:
 * the {@linkplain BundledExtensions bundled} ones come first, and the others follow by name.
 */
public final class Extensions {
    private static final String ADVICE = "; build it for this version of Sunder, or remove its jar";

    private static @Nullable List<Extension> installed;

    private Extensions() {}

    /**
     * Returns all extensions, and loads them on first use.
     *
     * @throws ClusterException if one cannot be loaded, or two have the same name
     */
    public static synchronized List<Extension> all() {
        if (installed == null) {
            installed = load(Extensions.class.getClassLoader());
        }
        return installed;
    }

    static List<Extension> load(ClassLoader loader) {
        Comparator<Extension> order = Comparator.<Extension>comparingInt(one -> BundledExtensions.position(one.name()))
                .thenComparing(Extension::name);
        return unique("extension", services(Extension.class, loader).stream().sorted(order), Extension::name);
    }

    /** Returns the extensions that add one kind of thing. */
    public static <T extends Extension> List<T> of(Class<T> provider) {
        return all().stream().filter(provider::isInstance).map(provider::cast).toList();
    }

    /**
     * Returns the extension that implements something which the user has asked for.
     *
     * @throws UsageException if it is not installed
     */
    public static <T extends Extension> T required(Class<T> provider, Term term, String name) {
        BundledExtensions.require(term, name);
        return of(provider).get(0);
    }

    /**
     * Returns the core's own items, followed by those of the extensions.
     *
     * @param what the kind of item, for the error message
     * @throws ClusterException if two items have the same name, so that one would hide the other
     */
    public static <P extends Extension, T> List<T> extend(
            String what, List<T> own, Class<P> provider, Function<P, List<T>> items, Function<T, String> name) {
        Stream<T> added = of(provider).stream().flatMap(extension -> itemsOf(extension, items).stream());
        return unique(what, Stream.concat(own.stream(), added), name);
    }

    private static <P extends Extension, T> List<T> itemsOf(P extension, Function<P, List<T>> items) {
        try {
            return items.apply(extension);
        } catch (LinkageError e) {
            Throwable reason = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
            throw new ClusterException(
                    "the extension " + extension.name() + " cannot be loaded: " + reason + ADVICE, e);
        }
    }

    private static <T> List<T> unique(String what, Stream<T> items, Function<T, String> name) {
        List<T> all = items.toList();
        Set<String> names = new HashSet<>();
        for (T item : all) {
            if (!names.add(name.apply(item))) {
                throw new ClusterException("the " + what + " '" + name.apply(item)
                        + "' is defined twice; rename it in your extension, or remove a jar from the class path");
            }
        }
        return all;
    }

    /**
     * Returns new instances of the providers of a service, sorted by class name.
     *
     * @throws ClusterException if one cannot be loaded
     */
    public static <T> List<T> services(Class<T> service, ClassLoader loader) {
        try {
            return ServiceLoader.load(service, loader).stream()
                    .sorted(Comparator.comparing(provider -> provider.type().getName()))
                    .map(ServiceLoader.Provider::get)
                    .toList();
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new ClusterException("an extension cannot be loaded: " + e + ADVICE, e);
        }
    }
}
