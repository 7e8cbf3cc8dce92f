package dev.millrace.connector.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.http.hook.HookBatches;
import dev.millrace.connector.http.hook.HookConfig;
import dev.millrace.connector.http.hook.Inbox;
import dev.millrace.connector.http.json.SentRows;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.RequestReceiver;
import dev.millrace.rows.contract.problem.WarningListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookTest {

    private record Post(String text, Map<String, String> headers) implements RequestReceiver.Request {
        @Override
        public String header(String name) {
            return headers.get(name);
        }

        @Override
        public String parameter(String name) {
            return null;
        }

        @Override
        public byte[] body() {
            var bytes = new ByteArrayOutputStream();
            try (OutputStream out = headers.containsKey("Content-Encoding") ? new GZIPOutputStream(bytes) : bytes) {
                out.write(text.replace('\'', '"').getBytes(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.toByteArray();
        }
    }

    private final FakeSource worker = new FakeSource("", "key.fields", "", "webhook.token", "hush", "webhook.id", "id");
    private Inbox inbox;
    private HookBatches batches;

    private void start() {
        var config = new HookConfig(worker.settings);
        inbox = new Inbox(config, () -> Instant.ofEpochMilli(worker.nowMs));
        batches = new HookBatches(config, new StoredOffsets(worker.offsets));
    }

    private CompletableFuture<RequestReceiver.Reply> post(String body) {
        return inbox.receive(new Post(body, Map.of("Authorization", "Bearer hush", "X-Delivery", "one")));
    }

    private int postAndCommit(String body) throws InterruptedException {
        CompletableFuture<RequestReceiver.Reply> reply = post(body);
        int before = worker.records.size();
        worker.commit(batches.of(inbox.take(1)));
        worker.records.stream().skip(before).forEach(record -> batches.onCommittedRecord());
        return reply.getNow(null).status();
    }

    @Test
    void the_manual_has_its_settings() throws IOException {
        SettingsTable.assertUpToDate(Path.of("../../docs/connectors/webhook.md"), HookConfig.definition());
    }

    @Test
    void neither_a_request_nor_its_repeat_is_answered_before_the_commit() throws Exception {
        start();
        var replies = List.of(post("[{'id':1},{'id':2}]"), post("{'id':1}"));
        batches.of(inbox.take(1));
        batches.onCommittedRecord();
        assertThat(replies).noneMatch(CompletableFuture::isDone);

        batches.close();
        assertThat(replies).allMatch(reply -> reply.join().status() == 503);
    }

    @Test
    void drops_repeats_after_a_restart_and_forgets_only_old_ids() throws Exception {
        worker.settings.put("webhook.ids.kept", "300");
        for (int first = 0; first < 2_000; first += 100) {
            start();
            assertThat(postAndCommit(IntStream.range(first, first + 400)
                            .mapToObj(id -> "{'id':" + id + "}")
                            .collect(Collectors.joining("\r\n"))))
                    .isEqualTo(200);
        }

        assertThat(worker.rows()).hasSize(2_300).doesNotHaveDuplicates();
        assertThat(worker.offsets).hasSizeLessThan(6);
    }

    /** Returns the warnings about a request. */
    private List<String> warningsAbout(String body) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        WarningListener.OF_THREAD.set((warning, log) -> warnings.add(warning.toString()));
        try {
            assertThat(postAndCommit(body)).isEqualTo(200);
        } finally {
            WarningListener.OF_THREAD.remove();
        }
        return warnings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "header:X-Delivery"})
    void warns_of_a_repeated_id_only_if_its_content_differs(String id) throws Exception {
        worker.settings.put("webhook.id", id);
        start();
        assertThat(warningsAbout("[{'id':1,'state':'open'},{'id':2}]")).isEmpty();
        start();

        assertThat(warningsAbout("[{'id':1, 'state':'open'}, {'id':2}]")).isEmpty();
        assertThat(warningsAbout("{'id':1,'state':'paid'}"))
                .singleElement()
                .asString()
                .contains("other content");
        assertThat(worker.rows()).containsExactly("id=1,state=open", "id=2");
    }

    @Test
    void warns_of_two_events_with_one_id_in_a_request() throws Exception {
        start();

        assertThat(warningsAbout("[{'id':1,'state':'open'},{'id':1,'state':'paid'}]"))
                .hasSize(1);
        assertThat(worker.rows()).containsExactly("id=1,state=open");
    }

    @Test
    void an_id_that_is_stored_without_its_content_drops_repeats_without_a_warning() throws Exception {
        var stored = new SentRows(StoredOffsets.NONE);
        stored.append(SentRows.hash("1"), 0);
        worker.commit(stored.takeOffsets());
        start();

        assertThat(warningsAbout("{'id':1}")).isEmpty();
        assertThat(worker.rows()).isEmpty();
    }

    @Test
    void an_id_in_a_header_stands_for_all_events_of_its_request() throws Exception {
        worker.settings.put("webhook.id", "header:X-Delivery");
        start();
        postAndCommit("[{'a':1},{'a':2}]");
        postAndCommit("[{'a':3}]");

        assertThat(worker.rows()).containsExactly("a=1", "a=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'id':1,'new':1},{'id':2,'n':'x'}]",
                "[{'id':1},{'n':1}]",
                "[{'id':1},5]",
                "{'id':1}\n{'id':",
                "payload=1",
                "payload=%7"
            })
    void a_bad_request_leaves_no_event_id_or_column(String body) throws Exception {
        worker.settings.put("field.n.type", "int64");
        start();

        assertThat(postAndCommit(body)).isEqualTo(400);
        postAndCommit("{'id':1}");
        assertThat(worker.rows()).containsExactly("id=1");
        assertThat(worker.records.get(0).valueSchema().fields()).hasSize(2);
    }

    @Test
    void takes_a_form_and_gzip_whose_unpacked_size_counts() throws Exception {
        start();
        var gzip = Map.of("Authorization", "hush", "Content-Encoding", "gzip");
        var replies =
                List.of(inbox.receive(new Post("{'id':1}", gzip)), inbox.receive(new Post(" ".repeat(2 << 20), gzip)));
        postAndCommit("payload=%7B%22id%22%3A2%2C%22s%22%3A%22a+%26+%C3%BC%22%7D");

        assertThat(replies).extracting(reply -> reply.join().status()).containsExactly(200, 413);
        assertThat(worker.rows()).containsExactly("id=1", "id=2,s=a & ü");
    }

    @Test
    void a_request_waits_while_the_task_starts() {
        var task = new WebhookSourceTask();
        List<CompletableFuture<RequestReceiver.Reply>> early = new ArrayList<>();
        task.initialize(new SourceTaskContext() {
            @Override
            public Map<String, String> configs() {
                return worker.settings;
            }

            @Override
            public OffsetStorageReader offsetStorageReader() {
                early.add(task.receive(new Post("{'id':1}", Map.of("Authorization", "hush"))));
                return StoredOffsets.NONE;
            }

            @Override
            public PluginMetrics pluginMetrics() {
                throw new UnsupportedOperationException();
            }
        });
        task.start(worker.settings);

        assertThat(early).singleElement().matches(reply -> !reply.isDone());
    }

    @Test
    void limits_size_and_rate_and_strangers_use_up_neither() throws Exception {
        worker.settings.putAll(Map.of("webhook.rate", "1", "webhook.body.max.bytes", "10"));
        start();

        assertThat(inbox.receive(new Post("{}", Map.of("Authorization", "Bearer hus")))
                        .join()
                        .status())
                .isEqualTo(401);
        assertThat(List.of(postAndCommit("{'id':100000}"), postAndCommit("{'id':1}"), postAndCommit("{'id':2}")))
                .containsExactly(413, 200, 429);
        worker.sleep(1_000);
        assertThat(postAndCommit("{'id':2}")).isEqualTo(200);
    }

    /** The first is the example of GitHub's manual. The others come from Python's hmac. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X-Hub-Signature-256   | true  | sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17
            X-Shopify-Hmac-Sha256 | true  | dXEH6g6yUJ/CESIczphLijdXC211hsIsRvQ3nIsEPhc=
            Stripe-Signature      | true  | t=1780272000,v1=00,v1=99f0e316b703996360056f4be11b52181b7190cacf75c5c7bfd098d75d39e8a9
            Stripe-Signature      | false | t=1780271000,v1=4ab48cbcbac04f6440221e4e47ed214f38b767734f154b18a094e15786b0cccb
            X-Hub-Signature-256   | false | sha256=
            Authorization         | false | It's a Secret to Everybody
            """)
    void checks_the_signature_of_the_raw_body(String header, boolean isValid, String signature) throws Exception {
        worker.settings.putAll(Map.of("webhook.token", "", "webhook.secret", "It's a Secret to Everybody"));
        start();

        assertThat(inbox.receive(new Post("Hello, World! ", Map.of(header, signature)))
                        .join()
                        .status())
                .isEqualTo(401);
        assertThat(inbox.receive(new Post("Hello, World!", Map.of(header, signature)))
                        .isDone())
                .isEqualTo(!isValid);
        assertThat(inbox.take(1)).hasSize(isValid ? 1 : 0);
    }

    /** The example is that of the libraries for Standard Webhooks. */
    @ParameterizedTest
    @CsvSource({
        "webhook-, msg_p5jXN8AQM9LWM0D4loKWxJek, 0, true",
        "svix-, msg_p5jXN8AQM9LWM0D4loKWxJek, 300, true",
        "webhook-, msg_p5jXN8AQM9LWM0D4loKWxJek, 301, false",
        "webhook-, msg_other, 0, false"
    })
    void checks_the_id_and_the_time_of_a_standard_webhook(String prefix, String id, int ageSeconds, boolean isValid)
            throws Exception {
        worker.settings.putAll(Map.of("webhook.token", "", "webhook.secret", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"));
        worker.nowMs = (1_614_265_330L + ageSeconds) * 1000;
        start();

        var reply = inbox.receive(new Post(
                "{'test': 2432232314}",
                Map.of(
                        prefix + "id",
                        id,
                        prefix + "timestamp",
                        "1614265330",
                        prefix + "signature",
                        "v1,older v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")));

        assertThat(reply.isDone()).isEqualTo(!isValid);
        assertThat(inbox.take(1)).hasSize(isValid ? 1 : 0);
    }

    @Test
    void needs_a_secret() {
        worker.settings.put("webhook.token", " ");
        assertThatThrownBy(this::start).hasMessageContaining("webhook.secret");
    }
}
