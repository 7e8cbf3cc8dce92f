package dev.millrace.server.http;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;

/** Decides from its headers whether a request may go on to its route. No body has been read. I/O thread. */
public interface Gate {

    /** Either answers the request or passes it to {@code next}, now or later. */
    void admit(HttpServerExchange exchange, Route route, HttpHandler next) throws Exception;
}
