package dev.millrace.server.http.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.millrace.console.web.WebFile;
import dev.millrace.console.web.WebFiles;
import dev.millrace.server.http.Refusal;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.ETag;
import io.undertow.util.ETagUtils;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.StatusCodes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the console's page and of its help. Browsers revalidate the page at each load, and keep the files of its
 * version.
 */
final class ConsolePage implements HttpHandler {

    private static final String HELP = ConsoleRoutes.PATH + "help/";

    /** The manual's pictures have their styles inside. */
    private static final String PICTURE_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private final WebFiles files = new WebFiles();
    private final HelpFiles help = new HelpFiles();

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (exchange.isInIoThread()) {
            exchange.dispatch(this); // A file may have to be read from its jar.
            return;
        }
        if (!exchange.getRequestMethod().equals(Methods.GET)
                && !exchange.getRequestMethod().equals(Methods.HEAD)) {
            exchange.getResponseHeaders().put(Headers.ALLOW, "GET, HEAD");
            Refusal.send(exchange, StatusCodes.METHOD_NOT_ALLOWED, "The console's files can only be read: use GET");
            return;
        }
        String path = exchange.getRequestPath();
        if (!path.startsWith(ConsoleRoutes.PATH)) {
            ConsoleRoutes.redirect(exchange, "console/");
        } else if (HELP.equals(path + "/")) {
            ConsoleRoutes.redirect(exchange, "help/");
        } else if (path.startsWith(HELP)) {
            if (path.endsWith(".svg")) {
                exchange.getResponseHeaders().put(Headers.CONTENT_SECURITY_POLICY, PICTURE_POLICY);
            }
            send(exchange, help.find(path.substring(HELP.length())).orElse(null));
        } else {
            send(
                    exchange,
                    files.find(path.substring(ConsoleRoutes.PATH.length())).orElse(null));
        }
    }

    private static void send(HttpServerExchange exchange, @Nullable WebFile file) throws JsonProcessingException {
        if (file == null) {
            Refusal.send(exchange, StatusCodes.NOT_FOUND, "The console has no such file: open " + ConsoleRoutes.PATH);
            return;
        }
        var tag = new ETag(false, file.checksum());
        String caching = file.immutable() ? "private, max-age=31536000, immutable" : "no-cache";
        exchange.getResponseHeaders().put(Headers.CACHE_CONTROL, caching).put(Headers.ETAG, tag.toString());
        if (ETagUtils.handleIfNoneMatch(exchange, tag, true)) {
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, file.mediaType());
            exchange.getResponseSender().send(ByteBuffer.wrap(file.content()));
        } else {
            exchange.setStatusCode(StatusCodes.NOT_MODIFIED).endExchange();
        }
    }
}
