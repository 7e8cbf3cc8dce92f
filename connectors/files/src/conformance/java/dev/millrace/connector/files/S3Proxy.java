package dev.millrace.connector.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands before {@link S3Server}, and gives the answers of other stores. Each connection serves one request. */
final class S3Proxy implements AutoCloseable {

    /** Returns the whole answer to a request. */
    interface Rule {
        String answer(Request request) throws IOException;
    }

    /** A request, with one character for each byte. */
    record Request(String head, String body) {

        /** Returns whether the first line, such as {@code GET /bucket/key}, begins with the regular expression. */
        boolean is(String expression) {
            return Pattern.compile(expression).matcher(head).lookingAt();
        }

        /** Returns an empty text for a missing header. */
        String header(String name) {
            Matcher header = Pattern.compile("(?im)^" + name + ": *(.*)").matcher(head);
            return header.find() ? header.group(1) : "";
        }

        /** Returns the server's answer. */
        String forward() throws IOException {
            try (var server = new Socket(InetAddress.getLoopbackAddress(), S3Server.PORT)) {
                String closing = head.replaceAll("(?im)^connection:.*\r\n", "") + "Connection: close\r\n\r\n";
                server.getOutputStream().write((closing + body).getBytes(ISO_8859_1));
                return new String(server.getInputStream().readAllBytes(), ISO_8859_1);
            }
        }
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Rule rule;

    S3Proxy(Rule rule) throws IOException {
        this.rule = rule;
        Thread thread = new Thread(this::serve, "s3-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    Worker worker() {
        return new Worker(S3Server.settings(listener.getLocalPort()));
    }

    static String answer(int status, String xml) {
        return "HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, xml.length(), xml);
    }

    static String error(int status, String code, String message) {
        return answer(status, "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message));
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                Request request = read(new BufferedInputStream(client.getInputStream()));
                client.getOutputStream().write(rule.answer(request).getBytes(ISO_8859_1));
            } catch (IOException e) {
                // The listener is closed, or the client sees the broken connection.
            }
        }
    }

    private static Request read(InputStream client) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf("\r\n\r\n", text.length() - 4) < 0) {
            int next = client.read();
            if (next < 0) {
                throw new IOException("the request has no end");
            }
            text.append((char) next);
        }
        String head = text.substring(0, text.length() - 2);
        int length = Integer.parseInt("0" + new Request(head, "").header("Content-Length"));
        return new Request(head, new String(client.readNBytes(length), ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
