package dev.millrace.console.browser;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A route of the console, or of the REST API that its page calls too.
 *
 * @param path with its variables in braces
 */
record Route(String method, String path) {

    /** Comes from the annotations of the resources, so that the tests of guards cover each new route. */
    static final List<Route> ALL = new ClassFileImporter()
                    .importPackages(
                            "dev.millrace.console.api",
                            "dev.millrace.server.history",
                            "dev.millrace.connect.rest",
                            "dev.millrace.pipeline.operate.runner")
                    .stream()
                    .filter(type -> type.isAnnotatedWith(Path.class))
                    .flatMap(type -> Stream.of(type.reflect().getMethods()))
                    .flatMap(Route::of)
                    .toList();

    private static Stream<Route> of(Method method) {
        Path own = method.getAnnotation(Path.class);
        return Stream.of(method.getAnnotations())
                .map(Annotation::annotationType)
                .map(type -> type.getAnnotation(HttpMethod.class))
                .filter(Objects::nonNull)
                .map(verb -> {
                    String base =
                            method.getDeclaringClass().getAnnotation(Path.class).value();
                    return new Route(
                            verb.value(), (own == null ? base : base + "/" + own.value()).replaceAll("/+", "/"));
                });
    }

    boolean isOfConsole() {
        return path.startsWith("/console/");
    }

    /** Returns the path for the first task of a connector, or for another thing with this name. */
    String pathFor(String name) {
        return path.replace("{task}", "0").replace("{id}", "0:0").replaceAll("\\{[^}]*}", name);
    }
}
