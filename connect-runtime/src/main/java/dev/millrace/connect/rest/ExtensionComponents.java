package dev.millrace.connect.rest;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Configurable;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Records the registrations of REST extensions, and repeats them when the server deploys this feature. So a faulty extension
 * stops the start of the server, which deploys only with its first request.
 */
@Provider
public final class ExtensionComponents implements Feature {

    private record Registration(Method method, List<Object> arguments) {}

    private final List<Registration> providers = new ArrayList<>();
    private final List<Object> resources = new ArrayList<>();

    ExtensionComponents() {}

    Configurable<?> recorder() {
        return (Configurable<?>)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Configurable.class}, this::record);
    }

    private Object record(Object recorder, Method method, Object[] arguments) throws ReflectiveOperationException {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        if (method.getParameterCount() == 0) {
            throw new UnsupportedOperationException(method.getName() + "() is not available to extensions");
        }
        // JAX-RS lets a feature register providers only.
        if (arguments[0] instanceof Class<?> type && type.isAnnotationPresent(Path.class)) {
            resources.add(type.getConstructor().newInstance());
        } else if (arguments[0].getClass().isAnnotationPresent(Path.class)) {
            resources.add(arguments[0]);
        } else {
            providers.add(new Registration(method, Arrays.asList(arguments)));
        }
        return recorder;
    }

    List<Object> resources() {
        return resources;
    }

    @Override
    public boolean configure(FeatureContext context) {
        for (Registration registration : providers) {
            try {
                registration.method().invoke(context, registration.arguments().toArray());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("A REST extension can't register " + registration.arguments(), e);
            }
        }
        return true;
    }
}
