package dev.millrace.cli.fuzz;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.server.http.RouteList;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Calls the routes that the node lists, with extreme paths, queries, headers and {@link HttpBodies}, as each user. */
final class HttpFuzzer implements Fuzzer {

    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]*}");

    private static final List<String> QUERY_NAMES = List.of(
            "all",
            "connector",
            "deleted",
            "expand",
            "format",
            "from",
            "id",
            "index",
            "key",
            "limit",
            "normalize",
            "offset",
            "page",
            "partition",
            "permanent",
            "plugin",
            "q",
            "sort",
            "store",
            "tail",
            "timeMs",
            "to",
            "type",
            "version");

    private static final List<String> HEADER_NAMES = List.of(
            "Accept",
            "Accept-Encoding",
            "Accept-Language",
            "Authorization",
            "Content-Encoding",
            "Content-Type",
            "Cookie",
            "Expect",
            "If-None-Match",
            "Origin",
            "Range",
            "Referer",
            "X-Forwarded-For");

    private final FuzzedNode node;
    private final Extremes draw;
    private final HttpBodies bodies;
    private final List<RouteList.Entry> routes;
    private final List<RouteList.Entry> routesWithBody;
    private final List<SocketChannel> crowd = new ArrayList<>();

    HttpFuzzer(FuzzedNode node, long seed) throws IOException {
        this.node = node;
        this.draw = new Extremes(seed);
        this.bodies = new HttpBodies(draw);
        this.routes = List.of(new ObjectMapper().readValue(get(node, "/admin/routes"), RouteList.Entry[].class));
        this.routesWithBody = routes.stream().filter(HttpFuzzer::hasBody).toList();
        // The first layout loads a library for seconds, whatever its graph. A browser's first page starts that earlier.
        byte[] graph = utf8(
                "{\"nodes\":[{\"width\":1,\"height\":1},{\"width\":1,\"height\":1}],\"edges\":[{\"from\":0,\"to\":1}]}");
        exchange(head("POST /console/api/layout", headers(FuzzedNode.ROOT), graph), graph);
    }

    private static boolean hasBody(RouteList.Entry route) {
        return route.method().startsWith("P");
    }

    /** Returns the body of a well-formed request as the administrator, which must succeed. */
    static String get(FuzzedNode node, String path) throws IOException {
        try (Socket socket = Fuzzer.connect(node.httpPort)) {
            socket.getOutputStream().write(utf8("GET " + path + " HTTP/1.0\r\n" + headers(FuzzedNode.ROOT) + "\r\n"));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!answer.startsWith(" 200 ", "HTTP/1.0".length())) {
                throw new IOException(path + " is answered with: " + answer);
            }
            return answer.substring(answer.indexOf("\r\n\r\n"));
        }
    }

    private static String headers(String user) {
        String login = Base64.getEncoder().encodeToString(utf8(user + ":" + FuzzedNode.PASSWORD));
        return "Host: localhost\r\nConnection: close\r\n"
                + (user.isEmpty() ? "" : "Authorization: Basic " + login + "\r\n");
    }

    @Override
    public void step(Answers answers) throws IOException {
        RouteList.Entry route = draw.oneOf(draw.oneIn(2) ? routesWithBody : routes);
        String user = draw.oneIn(4)
                ? draw.oneOf(List.of("", FuzzedNode.WITHOUT_RIGHTS))
                : draw.oneOf(List.of(FuzzedNode.WITH_RIGHTS, FuzzedNode.ROOT));
        byte[] body = utf8(hasBody(route) || draw.oneIn(20) ? bodies.forPath(route.path()) : "");
        byte[] head = head(route.method() + " " + path(route) + query(), headers(user) + oddHeaders(), body);
        if (draw.oneIn(100)) {
            Fuzzer.closeAll(crowd);
            // Complete requests all have to be processed, so there are fewer of them.
            boolean complete = draw.oneIn(2) || body.length == 0;
            byte[] sent = complete ? body : Arrays.copyOf(body, body.length - 1);
            crowd.addAll(Fuzzer.crowd(node.httpPort, draw.size(complete ? 8 : 200), head, sent));
            return;
        }
        String start = new String(body, 0, Math.min(body.length, 100), StandardCharsets.UTF_8);
        String what = "%s %s, user '%s', %d + %d bytes: %s"
                .formatted(route.method(), route.path(), user, head.length, body.length, start);
        long begun = System.nanoTime();
        String outcome = exchange(head, body);
        answers.add(what, outcome, begun);
        if (outcome.equals("500")) {
            System.out.println("500 for " + what);
        }
    }

    private static byte[] head(String request, String headers, byte[] body) {
        return utf8(request + " HTTP/1.1\r\n" + headers + "Content-Type: application/json\r\nContent-Length: "
                + body.length + "\r\n\r\n");
    }

    private String path(RouteList.Entry route) {
        String path = PARAMETER.matcher(route.path()).replaceAll(parameter -> Matcher.quoteReplacement(value()));
        return draw.oneIn(30)
                ? path
                        + draw.oneOf(List.of("/", "/a", ";a=b", "%", "%00", "%2F"))
                                .repeat(draw.size(30_000))
                : path;
    }

    private String query() {
        StringBuilder query = new StringBuilder("?name=" + value() + "&topic=" + value() + "&subject=" + value());
        for (int i = draw.below(4); i > 0; i--) {
            String parameter = "&" + draw.oneOf(QUERY_NAMES) + "=" + value();
            query.append(parameter.repeat(draw.oneIn(30) ? draw.size(100_000 / parameter.length()) : 1));
        }
        return query.toString();
    }

    private String value() {
        String value = draw.oneIn(4) ? bodies.text(draw.size(20_000)) : draw.oneIn(5) ? bodies.number() : bodies.word();
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private String oddHeaders() {
        if (!draw.oneIn(8)) {
            return "";
        }
        String part = draw.oneOf(List.of("a/b;q=0.1,", "a=b; ", "gzip,", "0-1,", "\"", bodies.number()));
        String header = draw.oneOf(HEADER_NAMES) + ": " + part.repeat(draw.size(2_000_000 / part.length())) + "\r\n";
        return header.repeat(draw.oneIn(4) ? draw.size(Math.min(500, 2_000_000 / header.length())) : 1);
    }

    /** Returns the status, or how the connection has ended. */
    private String exchange(byte[] head, byte[] body) throws IOException {
        try (Socket socket = Fuzzer.connect(node.httpPort)) {
            try {
                socket.getOutputStream().write(head);
                socket.getOutputStream().write(body);
                InputStream in = socket.getInputStream();
                String line = new String(in.readNBytes("HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
                in.transferTo(OutputStream.nullOutputStream());
                return line.isEmpty() ? "closed" : line.substring(line.indexOf(' ') + 1);
            } catch (SocketTimeoutException e) {
                return "silent";
            } catch (SocketException e) {
                return "closed";
            }
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
