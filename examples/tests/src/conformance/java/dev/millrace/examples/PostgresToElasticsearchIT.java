package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The tests take the place of {@code psql} and {@code curl}. */
@Tag("long")
class PostgresToElasticsearchIT {

    private static final String EXAMPLE = "examples/postgres-to-elasticsearch";
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** A moment arrives in UTC, and only Debezium writes a fraction of zero. */
    private static final String ROWS = """
            SELECT to_jsonb(products)
                || jsonb_build_object('updated_at', to_char(updated_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'))
            FROM products
            """;

    private static ElasticsearchNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new ElasticsearchNode(folder);
        node.awaitStart();
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @Test
    void the_documents_equal_the_rows_after_inserts_updates_and_deletes(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = startPostgres();
                Handle shop = createShop(postgres);
                var terminal = new Terminal(folder)) {
            Readme readme = Readme.of(terminal.resolve(EXAMPLE));

            Command pipeline = followChanges(
                    terminal, shop, readme.command("bin/millrace run .*") + variables(postgres), "products");

            String path = readme.command("curl .*").replace("curl localhost:9200", "");
            assertThat(node.get(path)).isEqualTo(readme.outputs().get(0).strip());
            pipeline.stop();
            assertThat(pipeline.printed()).contains("keeps its log until the next run");
            terminal.run(readme.command("bin/millrace run .* --set follow=false") + variables(postgres));
            assertThat(shop.select(PostgresSource.SLOTS_AND_PUBLICATIONS)
                            .mapToMap()
                            .list())
                    .isEmpty();
        }
    }

    /** Installs Debezium from the repositories in Maven's settings. */
    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void debezium_as_a_plugin_gives_the_same_documents(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = startPostgres();
                Handle shop = createShop(postgres);
                var terminal = new Terminal(folder)) {
            Files.copy(Path.of("src/test/resources/debezium.yaml"), folder.resolve("debezium.yaml"));
            terminal.launch("bin/millrace plugin install io.debezium:debezium-connector-postgres:3.7.1.Final");

            followChanges(terminal, shop, "bin/millrace run debezium.yaml" + variables(postgres), "debezium");
        }
    }

    private static String variables(EmbeddedPostgres postgres) {
        return " --set port=" + postgres.getPort() + " --set elasticsearch=" + node.url;
    }

    private static Command followChanges(Terminal terminal, Handle shop, String run, String index) throws Exception {
        execute(shop, terminal.resolve(EXAMPLE + "/shop.sql"));
        Command pipeline = terminal.start(run);
        pipeline.awaitResult(() -> assertThat(documents(index)).isNotEmpty().isEqualTo(rows(shop, index)));
        execute(shop, terminal.resolve(EXAMPLE + "/changes.sql"));
        pipeline.awaitResult(() -> assertThat(documents(index)).isEqualTo(rows(shop, index)));
        return pipeline;
    }

    private static EmbeddedPostgres startPostgres() throws IOException {
        return EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofSeconds(60))
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setServerConfig("wal_level", "logical")
                .setLocaleConfig("locale", "C")
                .start();
    }

    private static Handle createShop(EmbeddedPostgres postgres) {
        Jdbi.create(postgres.getPostgresDatabase()).useHandle(server -> server.execute("CREATE DATABASE shop"));
        return Jdbi.open(postgres.getDatabase("postgres", "shop"));
    }

    private static void execute(Handle database, Path script) throws IOException, SQLException {
        try (var statement = database.getConnection().createStatement()) {
            statement.execute(Files.readString(script));
        }
    }

    /** Returns PostgreSQL's own JSON of each row, by its key. */
    private static Map<String, JsonNode> rows(Handle shop, String index) throws IOException {
        Map<String, JsonNode> rows = new HashMap<>();
        for (String json : shop.select(ROWS).mapTo(String.class).list()) {
            JsonNode row = JSON.readTree(index.equals("debezium") ? json : json.replace(".000000Z", "Z"));
            rows.put(row.get("id").asText(), row);
        }
        return rows;
    }

    /** Returns each document by its id; none while the index is missing. */
    private static Map<String, JsonNode> documents(String index) throws IOException {
        Map<String, JsonNode> documents = new HashMap<>();
        for (JsonNode hit :
                JSON.readTree(node.get("/" + index + "/_search?size=100")).at("/hits/hits")) {
            documents.put(hit.get("_id").asText(), hit.get("_source"));
        }
        return documents;
    }
}
