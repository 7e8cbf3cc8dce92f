package dev.millrace.server.assembly;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/** Starts the Connect worker before the first request is handled. */
@Provider
public final class StartOnFirstRequest implements ContainerRequestFilter {

    private final ConnectService connect;

    StartOnFirstRequest(ConnectService connect) {
        this.connect = connect;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        connect.worker();
    }
}
