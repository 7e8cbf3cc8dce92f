package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Needs conda-forge's mongodb, as {@code .ci/run} installs it, and installs Debezium from the repositories in Maven's settings. */
@Tag("long")
@EnabledIf("dev.millrace.testing.Sample#isWhole")
class MongoToTableIT {

    @TempDir
    Path folder;

    @Test
    void the_table_follows_its_collection_across_a_kill() throws IOException {
        int port = FreePorts.next();
        String url = "mongodb://127.0.0.1:" + port;
        try (var terminal = new Terminal(folder);
                MongoClient mongo = MongoClients.create(url + "/?directConnection=true")) {
            terminal.start("mongod --replSet rs0 --bind_ip 127.0.0.1 --nounixsocket --port " + port + " --dbpath "
                            + Files.createDirectory(folder.resolve("mongo")))
                    .awaitOutput("Waiting for connections");
            mongo.getDatabase("admin").runCommand(new Document("replSetInitiate", new Document()));
            Readme readme = Readme.of(terminal.resolve("examples/mongodb-to-table"));
            terminal.launch(readme.command("bin/millrace plugin .*"));
            await().until(() -> mongo.getDatabase("admin")
                    .runCommand(new Document("hello", 1))
                    .getBoolean("isWritablePrimary"));
            MongoCollection<Document> customers = mongo.getDatabase("shop").getCollection("customers");
            customers.insertMany(
                    List.of(Document.parse("{name: 'Ada', address: {city: 'Oslo'}}"), Document.parse("{name: 'Bo'}")));
            String run = readme.command("bin/millrace run .*").replace("mongodb://localhost:27017", url)
                    + " --data data/mongodb-to-table";

            try (Command killed = terminal.start(run)) {
                awaitNames(killed, "Ada", "Bo");
                customers.insertOne(Document.parse("{name: 'Cy', points: 5}"));
                awaitNames(killed, "Ada", "Bo", "Cy");
            }
            customers.updateOne(new Document("name", "Ada"), Document.parse("{$set: {name: 'Ann'}}"));
            customers.deleteOne(new Document("name", "Bo"));

            awaitNames(terminal.start(run), "Ann", "Cy");
            assertThat(Sql.rows(
                            target(), "SELECT max(address ->> 'city') AS city, max(points) AS points FROM customers"))
                    .containsExactly(Map.of("city", "Oslo", "points", 5));
        }
    }

    private String target() {
        return "jdbc:sqlite:" + folder.resolve("data/mongodb-to-table/shop.db");
    }

    private void awaitNames(Command run, String... names) {
        run.awaitResult(() -> assertThatCode(
                        () -> assertThat(Sql.rows(target(), "SELECT name FROM customers ORDER BY name"))
                                .extracting(row -> row.get("name").toString())
                                .containsExactly(names))
                .doesNotThrowAnyException());
    }
}
