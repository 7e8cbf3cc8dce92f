package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstUsersTest {

    private static final FirstUsers.User ADA = FirstUsers.User.salted("ada", ScramMechanism.SCRAM_SHA_512, "lovelace");
    private static final FirstUsers FIRST = new FirstUsers(
            List.of(ADA),
            List.of(
                    describe(ResourceType.CLUSTER, Resource.CLUSTER_NAME),
                    describe(ResourceType.TOPIC, ResourcePattern.WILDCARD_RESOURCE)));

    @TempDir
    Path folder;

    private FirstUsers read(String json) throws IOException {
        return FirstUsers.read(Files.writeString(folder.resolve("first.json"), json));
    }

    @Test
    void the_file_keeps_all_but_the_password() throws IOException {
        assertThat(read(FIRST.toJson())).isEqualTo(FIRST);
        assertThat(FIRST.toJson()).doesNotContain("lovelace");
        assertThat(FIRST.toString()).doesNotContain(ADA.saltedPassword());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "salt"          | "password"      | entry 1 of users: password is unknown
            4096            | 1               | iterations must be from 4096
            SHA-512         | SHA-256         | saltedPassword must be 32 bytes
            User:ada        | ada             | entry 1 of acls: principal must have the form
            "DESCRIBE"      | "ANY"           | operation is ANY: expected one of
            kafka-cluster   | mine            | the resource of the cluster is kafka-cluster
            Password" : "   | Password" :     | no valid JSON in line
            """)
    void a_mistake_is_named_without_the_secret(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(FIRST.toJson().replace(right, wrong)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining(ADA.saltedPassword().substring(0, 8));
    }

    private static AclBinding describe(ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ada", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }
}
