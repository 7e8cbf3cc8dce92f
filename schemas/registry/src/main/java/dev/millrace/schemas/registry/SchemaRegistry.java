package dev.millrace.schemas.registry;

import dev.millrace.schemas.registry.command.Commands;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.rest.Operation;
import dev.millrace.schemas.registry.rest.RestHandler;
import dev.millrace.schemas.registry.state.RegistryState;
import io.undertow.server.HttpHandler;
import java.util.List;

/** A schema registry with Confluent's REST protocol, and its state in a log. Thread-safe. */
public final class SchemaRegistry implements AutoCloseable {

    private final SchemaLog log;
    private final RestHandler handler;

    /** Opens the log. The first request reads it. */
    public SchemaRegistry(SchemaLog.Factory logs) {
        var state = new RegistryState();
        log = logs.open(state::apply);
        handler = new RestHandler(log, Commands.on(state));
    }

    /** Returns the handler of all routes. It expects them at the root of the URL, and leaves the I/O thread by itself. */
    public HttpHandler handler() {
        return handler;
    }

    /** Returns the routes of the handler. */
    public List<Operation> operations() {
        return handler.operations();
    }

    @Override
    public void close() {
        log.close();
    }
}
