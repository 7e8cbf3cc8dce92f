package dev.millrace.broker.authorizer;

import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static dev.millrace.broker.metadata.image.TestAcls.deny;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.Rights;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.junit.jupiter.api.Test;

class NodeAuthorizerTest {

    private static final String SUPER_USERS = "User:node; User:admin";
    private static final Endpoint CLIENTS = new Endpoint("CLIENTS", SecurityProtocol.SSL, "localhost", 1);
    private static final AclBinding ORDERS = allow("ann", READ, TOPIC, "orders");

    private final List<Throwable> failures = new ArrayList<>();
    private NodeAuthorizer authorizer = around(new StandardAuthorizer());
    private ClusterImage image = ClusterImage.empty("cluster");

    @Test
    void admits_only_super_users_before_its_start() {
        assertThat(mayRead("admin", "orders")).isTrue();
        assertThatThrownBy(() -> mayRead("ann", "orders")).isInstanceOf(AuthorizerNotReadyException.class);
    }

    @Test
    void admits_only_super_users_until_the_acls_are_current() {
        CompletableFuture<Void> ready = start();
        change(List.of(ORDERS), List.of());

        assertThat(ready).isNotDone();
        assertThat(mayRead("node", "orders")).isTrue();
        assertThatThrownBy(() -> mayRead("ann", "orders")).isInstanceOf(AuthorizerNotReadyException.class);

        authorizer.load(image);

        assertThat(ready).isCompleted();
        assertThat(mayRead("ann", "orders")).isTrue();
        assertThat(mayRead("ann", "salaries")).isFalse();
    }

    @Test
    void keeps_an_acl_that_one_change_deletes_and_creates_again() {
        startWith(ORDERS);

        change(List.of(ORDERS), List.of(ORDERS));

        assertThat(mayRead("ann", "orders")).isTrue();
    }

    @Test
    void never_allows_during_a_change_what_both_sides_of_it_refuse() {
        List<Boolean> between = new ArrayList<>();
        authorizer = around(new StandardAuthorizer() {
            @Override
            public void addAcl(Uuid id, StandardAcl acl) {
                super.addAcl(id, acl);
                between.add(mayRead("ann", "hr-salaries"));
            }

            @Override
            public void removeAcl(Uuid id) {
                super.removeAcl(id);
                between.add(mayRead("ann", "hr-salaries"));
            }
        });
        List<AclBinding> old = List.of(deny("ann", READ, TOPIC, "hr-salaries"), allow("ann", READ, TOPIC, "hr-"));
        startWith(old.toArray(AclBinding[]::new));

        change(List.of(allow("ann", READ, TOPIC, "*"), deny("ann", READ, TOPIC, "hr-")), old);

        assertThat(between).containsExactly(false, false, false, false);
    }

    @Test
    void refuses_when_the_plugin_fails() {
        authorizer = around(new StandardAuthorizer() {
            @Override
            public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
                throw new IllegalStateException("The directory is down");
            }
        });
        startWith(ORDERS);

        assertThat(mayRead("ann", "orders")).isFalse();
    }

    @Test
    void reports_a_plugin_that_misses_a_deletion() {
        authorizer = around(new StandardAuthorizer() {
            @Override
            public void removeAcl(Uuid id) {
                throw new IllegalStateException("broken");
            }
        });
        startWith(ORDERS);

        change(List.of(), List.of(ORDERS));

        assertThat(failures).singleElement().hasFieldOrPropertyWithValue("message", "broken");
    }

    @Test
    void forgets_a_right_on_any_topic_with_its_acl() {
        AclBinding writing = allow("ann", WRITE, TOPIC, "orders");
        startWith(writing);
        assertThat(rights("ann").allowsAny(WRITE, TOPIC)).isTrue();

        change(List.of(), List.of(writing));

        assertThat(rights("ann").allowsAny(WRITE, TOPIC)).isFalse();
    }

    @Test
    void writes_one_line_for_a_refusal_and_none_for_a_filtered_name() {
        startWith();
        List<String> lines = new CopyOnWriteArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord record) {
                lines.add(record.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger("kafka.authorizer.logger");
        logger.setLevel(Level.INFO);
        logger.addHandler(handler);
        try {
            rights("eve").allowsQuietly(READ, GROUP, "listed");
            rights("eve").allows(READ, GROUP, "two\nlines");

            await().untilAsserted(
                            () -> assertThat(lines)
                                    .containsExactly(
                                            "refused kind=request user=\"User:eve\" from=\"127.0.0.1\" operation=\"READ\""
                                                    + " resource=\"GROUP:two\\u000alines\" request=\"Fetch\" listener=\"CLIENTS\" client=\"shop\""));
        } finally {
            logger.removeHandler(handler);
            logger.setLevel(null);
        }
    }

    private NodeAuthorizer around(Authorizer plugin) {
        plugin.configure(Map.of("super.users", SUPER_USERS));
        return new NodeAuthorizer(plugin, SUPER_USERS, failures::add);
    }

    private CompletableFuture<Void> start() {
        return authorizer.start(
                new ServerInfo(new ClusterResource("cluster"), 1, List.of(CLIENTS), CLIENTS, List.of()));
    }

    private void startWith(AclBinding... acls) {
        start();
        change(List.of(acls), List.of());
        authorizer.load(image);
    }

    private void change(List<AclBinding> created, List<AclBinding> deleted) {
        ImageBuilder next = new ImageBuilder(image);
        deleted.forEach(acl -> next.apply(new MetadataEvent.AclDeleted(acl)));
        created.forEach(acl -> next.apply(new MetadataEvent.AclCreated(acl)));
        ImageChange change = next.build(image.version() + 1);
        image = change.after();
        authorizer.onChange(change);
    }

    private boolean mayRead(String user, String topic) {
        return rights(user).allows(READ, TOPIC, topic);
    }

    private Rights rights(String user) {
        var peer = new ApiRequest.Peer(
                "connection",
                InetAddress.getLoopbackAddress(),
                1,
                new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user),
                CLIENTS.listener(),
                CLIENTS.securityProtocol(),
                ApiRequest.Software.UNKNOWN);
        return Rights.of(
                authorizer, new ApiRequest<>(new RequestHeader(ApiKeys.FETCH, (short) 12, "shop", 0), null, peer));
    }
}
