package dev.millrace.connector.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailingStoreTest {

    private static final byte[] EMPTY_LISTING =
            "<?xml version=\"1.0\"?><ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"
                    .getBytes(UTF_8);

    private HttpServer store;

    private Worker workerOf(HttpHandler answers) throws IOException {
        store = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        store.createContext("/", answers);
        store.start();
        return new Worker(Map.of(
                "store.url", "http://127.0.0.1:" + store.getAddress().getPort(),
                "s3.region", "us-east-1",
                "aws.access.key.id", "tester",
                "aws.secret.access.key", "tester-password",
                "s3.retry.backoff.ms", "1"));
    }

    @AfterEach
    void stopStore() {
        store.stop(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 80})
    void an_answer_that_is_cut_off_is_requested_again(int bytes) throws IOException {
        var requests = new AtomicInteger();
        Worker worker = workerOf(exchange -> {
            exchange.sendResponseHeaders(200, EMPTY_LISTING.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(EMPTY_LISTING, 0, requests.incrementAndGet() == 1 ? bytes : EMPTY_LISTING.length);
                body.flush();
            }
        });

        assertThat(new ParquetSinkConnector()
                        .validate(worker.settings("output.path", "s3://lake"))
                        .configValues())
                .flatMap(ConfigValue::errorMessages)
                .isEmpty();
        assertThat(requests).hasValue(2);
    }

    @Test
    void each_task_asks_for_a_retry_in_an_outage_and_names_the_cause() throws IOException {
        Worker worker = workerOf(exchange -> {
            exchange.sendResponseHeaders(502, -1);
            exchange.close();
        });
        SinkTask sink = worker.start(new JsonLinesSinkConnector(), "s3://absent/out");
        SourceTask source = worker.start(new JsonLinesSourceConnector(), "s3://absent/in", "follow", true);

        try {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> sink.put(Worker.records(List.of(Map.of("id", 1)))))
                        .isInstanceOf(RetriableException.class)
                        .hasMessageContainingAll("s3://absent", "the store answers 502");
                assertThatThrownBy(source::poll)
                        .isInstanceOf(RetriableException.class)
                        .hasMessageContainingAll("s3://absent", "the store answers 502");
            }
        } finally {
            sink.stop();
            source.stop();
        }
    }
}
