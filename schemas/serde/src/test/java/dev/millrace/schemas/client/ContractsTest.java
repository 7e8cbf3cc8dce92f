package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules and contexts, against a server that answers as Confluent's does. A single quote stands for a double one. */
class ContractsTest {

    private static final Schema LONG = Schema.create(Schema.Type.LONG);
    private static final Schema INT = Schema.create(Schema.Type.INT);
    private static final byte[] RECORD = {0, 0, 0, 0, 1, 2};

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Nested
    class With_a_rule {

        private static final String ENCRYPT = "'domainRules':[{'name':'pii','type':'ENCRYPT','mode':'WRITEREAD'}]";

        private void given(String rules) {
            String answer = version("t-value", 1, "long", ",'ruleSet':{" + rules + "}");
            answers.put("/schemas/ids/1?subject=t-value", answer);
            answers.put("/subjects/t-value/versions/latest", answer);
            answers.put("/subjects/t-value/versions?normalize=false", answer);
            answers.put("/subjects/t-value?normalize=false", answer);
        }

        @ParameterizedTest
        @ValueSource(strings = {"auto.register.schemas=true", "use.latest.version=true", "use.schema.id=1", "x=y"})
        void each_way_to_choose_a_schema_refuses_to_write(String setting) {
            given(ENCRYPT);

            assertThatThrownBy(
                            () -> values("auto.register.schemas=false", setting).forWriting("t", LONG))
                    .isInstanceOf(RegistryRefusedException.class)
                    .hasMessageContainingAll("Topic t", "rule pii (ENCRYPT)", "rule.executors.pii.disabled");
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                'domainRules':[{'mode':'WRITE'}]                                | false | true
                'domainRules':[{'mode':'READ'}]                                 | true  | false
                'domainRules':[{'mode':'WRITEREAD','onFailure':'ERROR,NONE'}]   | false | true
                'domainRules':[{'mode':'WRITEREAD','onFailure':'NONE,ERROR'}]   | false | false
                'encodingRules':[{'mode':'WRITEREAD','onFailure':'ERROR,NONE'}] | false | false
                'domainRules':[{'mode':'WRITEREAD','disabled':true}]            | true  | true
                'domainRules':[{'mode':'WRITEREAD'}],'enableAt':'GATEWAY'       | true  | true
                'domainRules':[{'mode':'WRITEREAD'}],'enableAt':'CLIENT'        | false | false
                'migrationRules':[{'mode':'UPDOWN'}]                            | true  | true
                """)
        void only_the_use_for_which_it_would_run_is_refused(String rules, boolean writes, boolean reads) {
            given(rules);

            assertThat(works(() -> values().forWriting("t", LONG))).isEqualTo(writes);
            assertThat(works(() -> read(values(), "t", null))).isEqualTo(reads);
        }

        @ParameterizedTest
        @ValueSource(strings = {"pii", "_ENCRYPT_", "_default_"})
        void confluents_setting_disables_it(String scope) {
            given(ENCRYPT);
            TopicSchemas schemas = values("rule.executors." + scope + ".disabled=true");

            assertThat(schemas.forWriting("t", LONG).id()).isOne();
            assertThat(read(schemas, "t", null)).isEqualTo(LONG);
        }

        @ParameterizedTest
        @CsvSource({"1, false", "2, true", "3, true"})
        void a_reader_of_the_latest_version_is_refused_for_a_migration_on_its_way(int migrating, boolean refused) {
            for (int number = 1; number <= 3; number++) {
                String rules = number == migrating ? ",'ruleSet':{'migrationRules':[{'mode':'UPGRADE'}]}" : "";
                answers.put(
                        "/subjects/t-value/versions/" + number + "?deleted=true",
                        version("t-value", number, "long", rules));
            }
            answers.put("/subjects/t-value/versions/latest", answers.get("/subjects/t-value/versions/3?deleted=true"));
            answers.put("/schemas/ids/1?subject=t-value", answers.get("/subjects/t-value/versions/1?deleted=true"));

            assertThat(works(() -> read(values("use.latest.version=true"), "t", null)))
                    .isNotEqualTo(refused);
            assertThat(read(values(), "t", null)).isEqualTo(LONG);
        }

        private boolean works(Runnable use) {
            try {
                use.run();
                return true;
            } catch (RegistryRefusedException e) {
                assertThat(e).hasMessageContaining("Millrace runs no rules");
                return false;
            }
        }
    }

    /** The id 1 is an int in the default context, and a long in the context .eu. */
    @Nested
    class With_contexts {

        @BeforeEach
        void given() {
            answers.put("/contexts", "['.','.eu']");
            for (String subject : new String[] {"stock-value", "letters-value", "orders-key", "other-value"}) {
                answers.put("/schemas/ids/1?subject=" + subject, version("stock-value", 1, "int", ""));
            }
            answers.put("/schemas/ids/1?subject=orders-value", version(":.eu:orders-value", 1, "long", ""));
            answers.put("/schemas/ids/1?subject=:.eu:", version(":.eu:orders-value", 1, "long", ""));
        }

        @Test
        void one_reader_gives_each_topic_the_schema_of_its_subject() {
            WireReader<Reading> reader = Reading.reader(values());

            assertThat(reader.read("stock", null, RECORD).schema()).isEqualTo(INT);
            assertThat(reader.read("orders", null, RECORD).schema()).isEqualTo(LONG);
            assertThat(reader.read("other", null, RECORD).schema()).isEqualTo(INT);
        }

        @Test
        void keys_have_their_own_subject() {
            answers.put("/schemas/ids/1?subject=stock-key", version(":.eu:stock-key", 1, "long", ""));

            assertThat(read(new TopicSchemas(config(), true), "stock", null)).isEqualTo(LONG);
        }

        @ParameterizedTest
        @ValueSource(strings = {"__connect.errors.topic", "__streams.errors.topic"})
        void a_dead_letter_has_the_schema_of_its_origin_unless_its_own_topic_has_the_id(String header) {
            WireReader<Reading> reader = Reading.reader(values());
            Headers ofOrders = new RecordHeaders().add(header, "orders".getBytes(UTF_8));
            Headers ofStock = new RecordHeaders().add(header, "stock".getBytes(UTF_8));

            assertThat(reader.read("letters", ofOrders, RECORD).schema()).isEqualTo(LONG);
            assertThat(reader.read("letters", ofStock, RECORD).schema()).isEqualTo(INT);
            assertThat(reader.read("stock", ofOrders, RECORD).schema()).isEqualTo(INT);
        }

        @Test
        void a_subject_of_topic_and_record_chooses_its_context() {
            answers.put("/schemas/ids/1?subject=:.eu:", version(":.eu:other-shop.Order", 1, "long", ""));

            assertThat(read(values(), "other", null)).isEqualTo(LONG);
        }

        @Test
        void references_are_in_the_context_of_the_answer() {
            String reference = ",'references':[{'name':'F','subject':'f','version':1}]";
            String fixed =
                    "{'subject':'%s','schema':'{~'type~':~'fixed~',~'name~':~'F~',~'size~':%d}'}".replace('~', '\\');
            answers.put("/schemas/ids/1?subject=orders-value", version(":.eu:orders-value", 1, "F", reference));
            answers.put("/subjects/f/versions/1?deleted=true", fixed.formatted("f", 1));
            answers.put("/subjects/:.eu:f/versions/1?deleted=true", fixed.formatted(":.eu:f", 2));

            assertThat(read(values(), "orders", null).getFixedSize()).isEqualTo(2);
        }

        @Test
        void a_writer_takes_a_given_id_from_the_context_of_its_subject() {
            TopicSchemas schemas = values("auto.register.schemas=false", "use.schema.id=1");

            assertThat(schemas.forWriting("orders", LONG).schema()).isEqualTo(LONG);
        }
    }

    private static String version(String subject, int version, String type, String more) {
        return "{'id':1,'subject':'" + subject + "','version':" + version + ",'schema':'\\'" + type + "\\''" + more
                + "}";
    }

    private static Schema read(TopicSchemas schemas, String topic, Headers headers) {
        return Reading.of(schemas, topic, headers, RECORD).schema();
    }

    private TopicSchemas values(String... settings) {
        return new TopicSchemas(config(settings), false);
    }

    private RegistryConfig config(String... settings) {
        Map<String, String> all = new HashMap<>();
        all.put(RegistryConfig.URL, "http://127.0.0.1:" + server.getAddress().getPort());
        for (String setting : settings) {
            all.put(setting.split("=")[0], setting.split("=")[1]);
        }
        return new RegistryConfig(all);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = exchange.getRequestURI().getQuery();
            String body = answers.get(exchange.getRequestURI().getPath() + (query == null ? "" : "?" + query));
            exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
            exchange.getResponseBody()
                    .write((body == null ? "{'error_code':40403}" : body)
                            .replace('\'', '"')
                            .getBytes(UTF_8));
        }
    }
}
