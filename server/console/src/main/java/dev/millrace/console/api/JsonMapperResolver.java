package dev.millrace.console.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.ext.ContextResolver;
import jakarta.ws.rs.ext.Provider;

/** Gives the routes a mapper without modules. The default one generates a class for each property, at a page's first request. */
@Provider
public final class JsonMapperResolver implements ContextResolver<ObjectMapper> {

    private final ObjectMapper mapper = new ObjectMapper();

    JsonMapperResolver() {}

    @Override
    public ObjectMapper getContext(Class<?> type) {
        return mapper;
    }
}
