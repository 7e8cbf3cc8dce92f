package dev.millrace.server.http;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the request handlers with the first request. A server without HTTP clients then starts faster and uses less
 * memory.
 */
public final class DeployOnFirstRequest implements HttpHandler {

    private final Supplier<HttpHandler> deployment;
    private volatile @Nullable HttpHandler deployed;

    public DeployOnFirstRequest(Supplier<HttpHandler> deployment) {
        this.deployment = deployment;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        HttpHandler handler = deployed;
        if (handler != null) {
            handler.handleRequest(exchange);
        } else if (exchange.isInIoThread()) {
            exchange.dispatch(this); // Creating the handlers takes too long for an I/O thread.
        } else {
            deploy().handleRequest(exchange);
        }
    }

    synchronized HttpHandler deploy() {
        HttpHandler handler = deployed;
        if (handler == null) {
            handler = deployment.get();
            deployed = handler;
        }
        return handler;
    }
}
