package dev.millrace.examples;

import static org.awaitility.Awaitility.await;

import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real node, with the main class from the connector's tests. */
final class ElasticsearchNode implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final String url;
    private final ChildProcess process;

    ElasticsearchNode(Path folder) throws IOException, ClassNotFoundException {
        String port = String.valueOf(FreePorts.next());
        Path data = Files.createDirectory(folder.resolve("elasticsearch"));
        url = "http://127.0.0.1:" + port;
        process = new ChildProcess(
                data.resolve("node.log"),
                ChildProcess.java(Class.forName("org.elasticsearch.node.TestNode"), data.toString(), port));
    }

    void awaitStart() {
        await().ignoreException(ConnectException.class)
                .until(() -> get("/_cluster/health").contains("green"));
    }

    String get(String path) throws IOException {
        return send("GET", url + path, "");
    }

    /** Returns the body of the answer, whatever its status. */
    static String send(String method, String url, String json) throws IOException {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
