package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.Resource.CLUSTER_NAME;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A standalone node with ACLs that has grown into three voters, which are super users, and a fourth broker that has only
 * CLUSTER_ACTION and DESCRIBE. The fourth has learned the ACLs from a snapshot.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class AclClusterTest {

    private static final AclBinding OWN_TOPICS = allow("ann", CREATE, TOPIC, "ann-");
    private static final AclBinding OWN_RECORDS = allow("ann", WRITE, TOPIC, "ann-");
    private static final int PLAIN_BROKER = 4;

    private RunningCluster cluster;
    private Admin ann;

    @BeforeAll
    void grow(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(loggingInAs("node"));
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("sasl.mechanism.controller.protocol", "PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:node;User:admin");
        settings.put("controlled.shutdown.enable", "false");
        cluster = new RunningCluster(folder, 3, settings, login("admin"));
        cluster.startWith(Map.of("controller.quorum.bootstrap.servers", ""), 2);
        AclBinding discovery = allow("broker", ALTER, CLUSTER, CLUSTER_NAME);
        grant(
                OWN_TOPICS,
                OWN_RECORDS,
                discovery,
                allow("broker", CLUSTER_ACTION, CLUSTER, CLUSTER_NAME),
                allow("broker", DESCRIBE, CLUSTER, CLUSTER_NAME));
        cluster.stop(2);
        cluster.start(1, 2, 3);
        cluster.startWith(loggingInAs("broker"), PLAIN_BROKER);
        cluster.admin.deleteAcls(List.of(discovery.toFilter())).all().get();
        ann = admin("ann", "bootstrap.servers", cluster.address(PLAIN_BROKER));
    }

    @AfterAll
    void stop() {
        ann.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void a_forwarded_request_has_the_rights_of_its_caller() throws Exception {
        var created = ann.createTopics(
                        List.of(new NewTopic("ann-orders", 1, (short) 1), new NewTopic("salaries", 1, (short) 1)))
                .values();

        created.get("ann-orders").get();
        assertThatThrownBy(created.get("salaries")::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(ann.createAcls(List.of(allow("ann", CREATE, TOPIC, "salaries")))
                        .all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void a_config_change_has_the_rights_of_its_caller_and_not_of_the_broker() throws Exception {
        Map<ConfigResource, Collection<AlterConfigOp>> change = Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(PLAIN_BROKER)),
                List.of(new AlterConfigOp(
                        new ConfigEntry("log.cleaner.backoff.ms", "9000"), AlterConfigOp.OpType.SET)));

        cluster.admin.incrementalAlterConfigs(change).all().get();

        assertThatThrownBy(ann.incrementalAlterConfigs(change).all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void a_topic_is_created_automatically_with_the_rights_of_the_producer() throws Exception {
        try (var producer = cluster.producer(login("ann"))) {
            assertThat(producer.send(new ProducerRecord<>("ann-new", "first"))
                            .get()
                            .offset())
                    .isZero();
        }
    }

    @Test
    void a_grant_and_its_end_count_for_the_next_forwarded_request() throws Exception {
        for (int round = 0; round < 5; round++) {
            AclBinding once = allow("ann", CREATE, TOPIC, "once" + round);
            List<NewTopic> topic = List.of(new NewTopic(once.pattern().name(), 1, (short) 1));

            grant(once);
            ann.createTopics(topic).all().get();

            cluster.admin.deleteAcls(List.of(once.toFilter())).all().get();
            assertThatThrownBy(ann.createTopics(topic).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void the_controller_listener_admits_an_administrator_and_no_plain_user() throws Exception {
        AclBinding direct = allow("bob", WRITE, TOPIC, "direct");
        try (Admin admin = admin("admin", "bootstrap.controllers", cluster.controllerAddress(1));
                Admin user = admin("ann", "bootstrap.controllers", cluster.controllerAddress(1))) {
            admin.createAcls(List.of(direct)).all().get();

            eventually(() -> assertThat(
                            admin.describeAcls(AclBindingFilter.ANY).values().get())
                    .contains(OWN_TOPICS, direct));
            assertThatThrownBy(user.describeCluster().nodes()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    private void grant(AclBinding... acls) throws Exception {
        cluster.admin.createAcls(List.of(acls)).all().get();
    }

    private static Map<String, String> loggingInAs(String user) {
        String jaas = SaslSettings.jaas(
                "PLAIN",
                "username=" + user + " password=" + user
                        + " user_node=node user_broker=broker user_admin=admin user_ann=ann");
        return Map.of(
                "listener.name.plaintext.plain.sasl.jaas.config",
                jaas,
                "listener.name.controller.plain.sasl.jaas.config",
                jaas);
    }

    private static Map<String, Object> login(String user) {
        return SaslSettings.client("PLAIN", user, user);
    }

    private static Admin admin(String user, String setting, String address) {
        Map<String, Object> settings = new HashMap<>(login(user));
        settings.put(setting, address);
        return Admin.create(settings);
    }
}
