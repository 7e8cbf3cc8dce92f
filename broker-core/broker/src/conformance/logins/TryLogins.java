import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and reads a record with each login file in the arguments, and prints what happened. The files have librdkafka's settings. */
final class TryLogins {

    public static void main(String[] files) throws Exception {
        addScramUsers(Path.of(files[0]).resolveSibling("PLAIN"));
        for (String file : files) {
            String name = Path.of(file).getFileName().toString();
            System.out.println(name + " " + outcome("java-" + name, settings(Path.of(file))));
        }
    }

    /** Gives the user of a PLAIN login the same password for SCRAM. */
    private static void addScramUsers(Path plain) throws Exception {
        Properties login = read(plain);
        try (Admin admin = Admin.create(settings(plain))) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                var user = new UserScramCredentialUpsertion(
                        login.getProperty("sasl.username"),
                        new ScramCredentialInfo(mechanism, 4096),
                        login.getProperty("sasl.password"));
                admin.alterUserScramCredentials(List.of(user)).all().get();
            }
        }
    }

    private static String outcome(String topic, Map<String, Object> settings) throws Exception {
        Map<String, Object> impatient = new HashMap<>(settings);
        // Without a login the client only sees closed connections, and tries again until its time is up.
        int timeoutMs = topic.endsWith("no-login") ? 2000 : 30_000;
        impatient.putAll(Map.of("request.timeout.ms", timeoutMs, "default.api.timeout.ms", timeoutMs));
        Admin admin = Admin.create(impatient);
        try {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        } catch (ExecutionException e) {
            return "refused: " + e.getCause().getClass().getSimpleName() + ": " + e.getCause().getMessage();
        } finally {
            admin.close(Duration.ZERO);
        }
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(topic, "one")).get();
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            String value = consumer.poll(Duration.ofSeconds(30)).iterator().next().value();
            return value.equals("one") ? "accepted" : "wrong: read " + value;
        }
    }

    private static Properties read(Path file) throws IOException {
        Properties login = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            login.load(reader);
        }
        return login;
    }

    private static Map<String, Object> settings(Path file) throws IOException {
        Properties login = read(file);
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", login.get("bootstrap.servers"),
                "security.protocol", login.get("security.protocol"),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", login.get("ssl.ca.location"),
                "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", 50));
        if (login.containsKey("ssl.key.location")) {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.location", login.get("ssl.key.location"));
        }
        String mechanism = login.getProperty("sasl.mechanism");
        if (mechanism != null) {
            settings.put("sasl.mechanism", mechanism);
            settings.putAll(mechanism.equals("OAUTHBEARER") ? token(file, login.getProperty("token")) : password(login));
        }
        return settings;
    }

    private static Map<String, Object> password(Properties login) {
        Class<?> module = login.get("sasl.mechanism").equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return Map.of("sasl.jaas.config", "%s required username=\"%s\" password=\"%s\";"
                .formatted(module.getName(), login.get("sasl.username"), login.get("sasl.password")));
    }

    private static Map<String, Object> token(Path file, String token) throws IOException {
        String module = OAuthBearerLoginModule.class.getName();
        if (token.endsWith(".")) {
            // Kafka's default handler makes an unsigned token; the one for real tokens would not send it.
            return Map.of("sasl.jaas.config", module + " required unsecuredLoginStringClaim_sub=\"ada\";");
        }
        String url = Files.writeString(Path.of(file + ".jwt"), token).toUri().toString();
        System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", url);
        return Map.of(
                "sasl.jaas.config", module + " required;",
                "sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class,
                "sasl.oauthbearer.token.endpoint.url", url);
    }
}
