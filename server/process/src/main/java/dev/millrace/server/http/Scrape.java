package dev.millrace.server.http;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.server.http.MetricsRoutes.Page;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.AllowedMethodsHandler;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.server.handlers.encoding.ContentEncodingRepository;
import io.undertow.server.handlers.encoding.EncodingHandler;
import io.undertow.server.handlers.encoding.GzipEncodingProvider;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.Deflater;
import org.xnio.IoUtils;

/** Streams the page of metrics. Only a scrape with guards goes through JAX-RS, which takes much memory. Any thread. */
@Path(MetricsRoutes.PATH)
public final class Scrape {

    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Page page;

    private Scrape(Page page) {
        this.page = page;
    }

    static HttpHandler handler(Page page, Set<Object> guards) {
        var scrape = new Scrape(page);
        Set<Object> deployed = new HashSet<>(guards);
        deployed.add(scrape);
        HttpHandler handler =
                guards.isEmpty() ? new BlockingHandler(scrape::answer) : Resteasy.deploy("metrics", deployed);
        var gzip = new ContentEncodingRepository()
                .addEncodingHandler("gzip", new GzipEncodingProvider(Deflater.BEST_SPEED), 1);
        return new AllowedMethodsHandler(new EncodingHandler(handler, gzip), Methods.GET, Methods.HEAD);
    }

    @GET
    @Needs(HttpRole.LOOK)
    public Response get() {
        HttpServerExchange exchange = ServletRequestContext.requireCurrent().getExchange();
        return Response.ok((StreamingOutput) out -> write(exchange, out), CONTENT_TYPE)
                .build();
    }

    private void answer(HttpServerExchange exchange) throws IOException {
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, CONTENT_TYPE);
        write(exchange, exchange.getOutputStream());
    }

    /** A failure cuts the connection: Prometheus would take a part of the page for all of it. */
    private void write(HttpServerExchange exchange, OutputStream out) throws IOException {
        try {
            page.write(out);
        } catch (RuntimeException | Error e) {
            IoUtils.safeClose(exchange.getConnection());
            throw e;
        }
    }
}
