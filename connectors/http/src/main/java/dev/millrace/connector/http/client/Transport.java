package dev.millrace.connector.http.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.value.Unicode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Sends one request, within the limits for time and size. Thread-safe. */
record Transport(int timeoutMs, int bytesMax) {

    /** All tasks share one client and its threads. It follows no redirect. */
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Pattern CHARSET = Pattern.compile("(?i)charset=\"?(\\w[\\w-]*)");

    Answer send(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder sent = HttpRequest.newBuilder(request.url())
                .method(
                        request.method(),
                        request.body() == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(request.body()))
                .headers("Accept", "application/json, */*;q=0.1", "Accept-Encoding", "gzip", "User-Agent", "Millrace");
        request.headers().forEach(sent::setHeader);
        var body = new ByteArrayOutputStream();
        var outcome = new CompletableFuture<HttpResponse<Void>>();
        CompletableFuture<HttpResponse<Void>> exchange =
                HTTP.sendAsync(sent.build(), HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> {
                    if (body.size() <= bytesMax) {
                        part.ifPresent(body::writeBytes);
                    } else {
                        outcome.completeExceptionally(new IOException("too large"));
                    }
                }));
        var unused = exchange.handle((response, failure) ->
                failure == null ? outcome.complete(response) : outcome.completeExceptionally(failure));
        try {
            HttpResponse<Void> response = outcome.get(timeoutMs, TimeUnit.MILLISECONDS);
            return answerOf(request, response, body.toByteArray());
        } catch (TimeoutException e) {
            throw new IOException("no whole answer within " + timeoutMs + " ms", e);
        } catch (ExecutionException e) {
            requireSize(request, body.size());
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } finally {
            exchange.cancel(true);
        }
    }

    private Answer answerOf(Request request, HttpResponse<Void> response, byte[] received) throws IOException {
        HttpHeaders headers = response.headers();
        byte[] bytes = received;
        if (bytes.length > 0
                && headers.firstValue("Content-Encoding").orElse("").equalsIgnoreCase("gzip")) {
            try (var plain = new GZIPInputStream(new ByteArrayInputStream(received))) {
                bytes = plain.readNBytes(bytesMax + 1);
            }
        }
        requireSize(request, bytes.length);
        // Servers often name their default charset, and send UTF-8 as JSON demands.
        boolean isUtf8 = Unicode.isUtf8(bytes);
        Matcher named = CHARSET.matcher(headers.firstValue("Content-Type").orElse(""));
        Charset charset = !isUtf8 && named.find() && Charset.isSupported(named.group(1))
                ? Charset.forName(named.group(1))
                : UTF_8;
        return new Answer(
                request.url(),
                response.statusCode(),
                headers,
                new String(bytes, charset),
                !isUtf8 && charset.equals(UTF_8));
    }

    private void requireSize(Request request, int bytes) {
        if (bytes > bytesMax) {
            throw Code.ROW_TOO_LARGE.error(
                    "the answer to {} has more than {} bytes; ask for smaller pages, or raise {http.answer.max.bytes}",
                    request,
                    bytesMax);
        }
    }
}
