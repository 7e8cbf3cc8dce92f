package dev.millrace.server.http;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the rules of JAX-RS resources from their annotations, without deploying them. */
final class ResourceRules {

    private ResourceRules() {}

    /** @param resources instances of resource and provider classes */
    static List<Rule> of(Set<Object> resources) {
        return resources.stream()
                .map(Object::getClass)
                .filter(type -> type.isAnnotationPresent(Path.class))
                .flatMap(type -> Stream.of(type.getMethods())
                        .flatMap(method -> verbs(method).map(verb -> of(type, method, verb))))
                .toList();
    }

    /** Returns the rule of the method that serves a request. */
    static Rule of(Class<?> resource, Method method, String verb) {
        String path = pathOf(resource) + "/" + pathOf(method);
        Rule open = Rule.of(verb, path, null);
        if (verb.equals("GET") && open.path().equals(RestRoutes.HEALTH)) {
            return open;
        }
        Needs needs = method.getAnnotation(Needs.class);
        return needs == null
                ? Rule.of(verb, path, HttpRole.ADMINISTER, Rule.Kind.UNDECLARED)
                : Rule.of(verb, path, needs.value());
    }

    private static Stream<String> verbs(Method method) {
        return Stream.of(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(Objects::nonNull)
                .map(HttpMethod::value);
    }

    private static String pathOf(AnnotatedElement element) {
        Path path = element.getAnnotation(Path.class);
        return path == null ? "" : path.value();
    }
}
