package dev.millrace.broker.interop;

import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.Resource;
import org.awaitility.core.ThrowingRunnable;

/** Changes the users and ACLs of a secured {@link MixedCluster}, and checks their effect at every broker. */
final class AccessChecks {

    private final MixedCluster cluster;
    private final Set<AclBinding> expected = new HashSet<>();

    AccessChecks(MixedCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a user with the least rights for {@link SteadyClients}, and returns its settings. */
    Map<String, Object> addSteadyUser() throws Exception {
        grant(
                allow("shop", READ, TOPIC, MixedCluster.TOPIC),
                allow("shop", WRITE, TOPIC, MixedCluster.TOPIC),
                allow("shop", WRITE, TRANSACTIONAL_ID, "steady"),
                allow("shop", READ, GROUP, "classic"),
                allow("shop", READ, GROUP, "consumer"),
                allow("shop", READ, GROUP, "late"));
        addUser("shop");
        return cluster.clientOf("shop");
    }

    /** Adds a user, who gains rights and loses them again. Each broker leads a partition of the user's topic. */
    void checkNewUser(String user) throws Exception {
        grant(allow(user, CREATE, TOPIC, user), allow(user, DESCRIBE, TOPIC, user));
        addUser(user);
        try (Admin own = Admin.create(cluster.clientOf(user));
                var producer = SteadyClients.producer(
                        cluster.clientOf(user), Map.of("enable.idempotence", false, "linger.ms", 0))) {
            assertThatThrownBy(own.createTopics(List.of(new NewTopic("forbidden", 1, (short) 3)))
                            .all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            own.createTopics(List.of(
                            new NewTopic(user, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)))))
                    .all()
                    .get();
            AclBinding[] rights = {
                allow(user, WRITE, TOPIC, user), allow(user, ALTER_CONFIGS, CLUSTER, Resource.CLUSTER_NAME)
            };

            grant(rights);
            for (int id : MixedCluster.NODES) {
                eventually(() -> producer.send(new ProducerRecord<>(user, id - 1, null, "allowed"))
                        .get());
                eventually(() -> changeConfigAt(id, own));
            }

            revoke(rights);
            for (int id : MixedCluster.NODES) {
                eventually(() -> assertThatThrownBy(
                                producer.send(new ProducerRecord<>(user, id - 1, null, "refused"))::get)
                        .hasCauseInstanceOf(TopicAuthorizationException.class));
                assertThatThrownBy(() -> changeConfigAt(id, own))
                        .hasCauseInstanceOf(ClusterAuthorizationException.class);
            }
        }
        eventually(() -> assertThat(cluster.admin
                        .describeAcls(AclBindingFilter.ANY)
                        .values()
                        .get())
                .containsExactlyInAnyOrderElementsOf(expected));
    }

    /** Makes this broker forward a request, with the user's principal, to the controller. */
    private static void changeConfigAt(int broker, Admin user) throws Exception {
        user.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("log.cleaner.backoff.ms", "9000"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    /** Manages a user and an ACL with kafka-configs and kafka-acls. */
    void checkKafkasTools() throws Exception {
        String acls = "org.apache.kafka.tools.AclCommand";
        String configs = "kafka.admin.ConfigCommand";
        cluster.tool(
                configs,
                "--alter --user tool --add-config " + ClusterSecurity.MECHANISM + "=[password="
                        + ClusterSecurity.passwordOf("tool") + "]");
        awaitLogin("tool");
        assertThat(cluster.tool(configs, "--describe --user tool"))
                .contains(ClusterSecurity.MECHANISM + "=iterations=4096");
        cluster.tool(
                acls, "--add --allow-principal User:tool --producer --topic tool- --resource-pattern-type prefixed");
        eventually(() -> assertThat(cluster.tool(acls, "--list --topic tool-box --resource-pattern-type match"))
                .contains("(principal=User:tool, host=*, operation=WRITE, permissionType=ALLOW)"));
        cluster.tool(acls, "--remove --force --topic tool- --resource-pattern-type prefixed");
    }

    private void addUser(String name) throws Exception {
        cluster.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        name,
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096),
                        ClusterSecurity.passwordOf(name))))
                .all()
                .get();
        awaitLogin(name);
    }

    private void awaitLogin(String user) {
        for (int id : MixedCluster.NODES) {
            Map<String, Object> settings = cluster.clientOf(user);
            settings.put("bootstrap.servers", MixedCluster.brokerAddress(id));
            eventually(() -> {
                try (Admin admin = Admin.create(settings)) {
                    admin.describeCluster().clusterId().get();
                }
            });
        }
    }

    private void grant(AclBinding... acls) throws Exception {
        cluster.admin.createAcls(List.of(acls)).all().get();
        expected.addAll(List.of(acls));
    }

    private void revoke(AclBinding... acls) throws Exception {
        cluster.admin
                .deleteAcls(Stream.of(acls).map(AclBinding::toFilter).toList())
                .all()
                .get();
        expected.removeAll(List.of(acls));
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(MixedCluster.PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(check);
    }
}
