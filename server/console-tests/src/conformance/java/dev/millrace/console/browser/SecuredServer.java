package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.server.config.FirstUsers;
import dev.millrace.testing.TestAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** A server with SASL, ACLs and HTTPS. Its own identity may use all topics and groups, so any right that it lends to a user shows. */
final class SecuredServer implements AutoCloseable {

    static final String ROOT = "root";

    /** The server's own user. It may neither read the brokers' settings nor use the topic {@link #UNSEEN}. */
    static final String WORKER = "worker";

    static final String UNSEEN = "unseen";

    /** The principal of {@link #callWithCertificate}. */
    static final String CERTIFIED = "CN=localhost";

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private final TestAuthority.Identity certificate = TestAuthority.TRUSTED.issue(CERTIFIED);
    private final HttpClient anonymous = https(false);
    private final HttpClient certified = https(true);
    private final Server server;

    SecuredServer(Path folder, List<String> users) throws IOException {
        String passwords = Stream.concat(Stream.of(ROOT, WORKER), users.stream())
                .map(user -> " user_" + user + "=\"" + password(user) + "\"")
                .collect(Collectors.joining());
        Stream<String> settings = Stream.of(
                        Stream.of(
                                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                                "sasl.enabled.mechanisms=PLAIN",
                                "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + PLAIN + passwords + ";",
                                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                "super.users=User:" + ROOT,
                                "first.users.file=" + aclsOfWorker(folder),
                                "http.listeners=https://127.0.0.1:0",
                                "http.logins.recheck.ms=100",
                                "listeners.https.ssl.client.auth=requested"),
                        lines("listeners.https.", certificate.settings()),
                        lines("connect.", login(WORKER)))
                .flatMap(lines -> lines);
        server = new Server(folder, login(ROOT), settings.toArray(String[]::new));
    }

    private static Path aclsOfWorker(Path folder) throws IOException {
        List<AclBinding> acls = List.of(
                acl(WORKER, Right.onCluster(DESCRIBE), ALLOW),
                acl(WORKER, Right.onTopic(ALL, "*"), ALLOW),
                acl(WORKER, Right.onGroup(ALL, "*"), ALLOW),
                acl(WORKER, new Right(ALL, ResourceType.TRANSACTIONAL_ID, "*"), ALLOW),
                acl(WORKER, Right.onTopic(ALL, UNSEEN), DENY));
        return Files.writeString(
                Files.createTempFile(Files.createDirectories(folder).toAbsolutePath(), "acls", ".json"),
                new FirstUsers(List.of(), acls).toJson());
    }

    private static AclBinding acl(String user, Right right, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(right.type(), right.name(), PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", right.operation(), permission));
    }

    static String password(String user) {
        return Server.SECRET + "-" + user;
    }

    private static Map<String, String> login(String user) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + " username=\"" + user + "\" password=\"" + password(user) + "\";");
    }

    private static Stream<String> lines(String prefix, Map<String, String> settings) {
        return settings.entrySet().stream().map(setting -> prefix + setting.getKey() + "=" + setting.getValue());
    }

    private HttpClient https(boolean withCertificate) {
        Map<String, String> settings = new HashMap<>(certificate.settings());
        settings.keySet().removeIf(name -> !withCertificate && name.startsWith("ssl.keystore."));
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, "unused:1");
        var engines = new DefaultSslEngineFactory();
        engines.configure(new AdminClientConfig(settings).values());
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(engines.sslContext())
                .build();
    }

    /** Returns the server with the clients of {@link #ROOT}. */
    Server root() {
        return server;
    }

    void grant(String user, HttpRole role) throws Exception {
        create(RoleAcls.granting(role, new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user)));
    }

    void grant(String user, Right right) throws Exception {
        create(acl(user, right, ALLOW));
    }

    private void create(AclBinding acl) throws Exception {
        server.admin().createAcls(List.of(acl)).all().get();
    }

    /** Runs a line that the page shows, with a user's login file, and returns its output. */
    String run(String user, String line) throws IOException {
        Map<String, String> settings = new HashMap<>(login(user));
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", certificate.authority().toString());
        Path file = Files.write(
                Files.createTempFile(server.log().getParent(), user, ".properties"),
                lines("", settings).toList());
        return server.millrace(Stream.concat(server.arguments(line), Stream.of("--command-config", file.toString()))
                .toArray(String[]::new));
    }

    /** Sends a request with a user's password. */
    HttpResponse<String> call(String user, String method, String path, String json) throws Exception {
        String basic = Base64.getEncoder().encodeToString((user + ":" + password(user)).getBytes(UTF_8));
        return anonymous.send(
                request(method, path, json)
                        .header("Authorization", "Basic " + basic)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> callWithCertificate(String method, String path, String json) throws Exception {
        return certified.send(request(method, path, json).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String method, String path, String json) {
        return HttpRequest.newBuilder(URI.create(server.url() + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
    }

    @Override
    public void close() {
        server.close();
    }
}
