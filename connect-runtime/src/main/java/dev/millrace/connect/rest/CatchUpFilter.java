package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/** Lets a request see the changes that other workers have confirmed, as behind a load balancer. */
@Provider
public final class CatchUpFilter implements ContainerRequestFilter {
    private final ConnectWorker worker;

    CatchUpFilter(ConnectWorker worker) {
        this.worker = worker;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        worker.catchUp();
    }
}
