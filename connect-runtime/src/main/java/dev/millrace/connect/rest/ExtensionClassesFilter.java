package dev.millrace.connect.rest;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.ext.Provider;
import java.util.List;

/** Lets the thread of a request find the classes of REST extensions. JAAS loads login modules in that way. */
@Provider
@PreMatching
public final class ExtensionClassesFilter implements ContainerRequestFilter, ContainerResponseFilter {

    private final List<ClassLoader> extensions;

    private final ClassLoader combined = new ClassLoader(getClass().getClassLoader()) {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            for (ClassLoader extension : extensions) {
                if (extension.getResource(name.replace('.', '/') + ".class") != null) {
                    return extension.loadClass(name);
                }
            }
            throw new ClassNotFoundException(name);
        }
    };

    ExtensionClassesFilter(List<ClassLoader> extensions) {
        this.extensions = extensions;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Thread.currentThread().setContextClassLoader(combined);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (Thread.currentThread().getContextClassLoader() == combined) {
            Thread.currentThread().setContextClassLoader(combined.getParent());
        }
    }
}
