package dev.millrace.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.broker.audit.AuditLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Manages the users and rights of a secured node. */
@Tag("long")
class SecuredNodeTest extends OnSecuredNode {

    @Test
    void a_pipeline_runs_without_a_refusal_on_the_rights_that_explain_prints() throws IOException {
        Path pipeline = pipeline();
        admin(0, "users add shop --client-file=" + file("shop"));
        JsonNode rights = new ObjectMapper().readTree(execute(0, "explain --acls --output=json " + pipeline));
        rights.get("commands").forEach(command -> admin(0, command.asText().replaceFirst("^millrace ", "")));
        long refusals = AuditLog.count(AuditLog.Kind.REQUEST);

        as("shop", 0, "run " + pipeline + " --data=" + folder.resolve("run"));

        assertThat(HoldingSink.WRITTEN).contains("counts=Struct{count=2}");
        assertThat(AuditLog.count(AuditLog.Kind.REQUEST))
                .as(OnSecuredNode::auditLog)
                .isEqualTo(refusals);
        assertThat(new ObjectMapper().readTree(admin(0, "acls --user=shop --output=json")))
                .isEqualTo(rights.get("acls"));
    }

    @Test
    void a_user_has_a_private_file_and_a_role_until_the_removal() throws IOException {
        admin(0, "users add ada --role=operate --client-file=" + file("ada"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("ada"))))
                .isEqualTo("rw-------");
        assertThat(as("ada", 1, "users")).contains("lacks the role administer");
        assertThat(admin(0, "users role ada look")).contains("look in place of operate");
        assertThat(admin(0, "users")).containsPattern("ada +look +SCRAM-SHA-512 +1\n");
        assertThat(as("ada", 0, "get")).contains("no connectors");
        assertThat(admin(2, "users remove ada")).contains("add --yes");

        admin(0, "users remove ada --yes");

        assertThat(admin(0, "users")).doesNotContain("ada");
        assertThat(as("ada", 1, "groups")).contains("refuse the login");
    }

    @Test
    void a_new_password_replaces_the_old_one() throws IOException {
        admin(0, "users add bob --client-file=" + file("bob"));
        assertThat(admin(1, "users password bob --client-file=" + file("bob"))).contains("exists");
        assertThat(admin(2, "users password bob secret")).doesNotContain("secret");
        InputStream in = System.in;
        try {
            System.setIn(new ByteArrayInputStream("größe \"1\"\n".getBytes(UTF_8)));
            admin(0, "users password bob --password-stdin --client-file=" + file("bob-2"));
        } finally {
            System.setIn(in);
        }

        as("bob-2", 0, "groups");
        assertThat(as("bob", 1, "groups")).contains("refuse the login");
    }

    @Test
    void a_change_of_acls_tells_when_others_undo_its_effect() {
        admin(0, "acls grant eve --consumer --prefix --topic=shop- --group=eve-");
        admin(0, "acls grant eve --producer --consumer --topic=shop-a --group=eve");
        admin(0, "acls deny eve --operation=DescribeConfigs --topic=* --host=::1");
        assertThat(admin(0, "acls revoke eve --prefix --topic=shop- --dry-run")).contains("1 ACL would be removed");

        assertThat(admin(0, "acls revoke eve --topic=shop-a --yes"))
                .contains("2 ACLs removed", "another ACL still allows read on topic shop-a");
        assertThat(admin(0, "acls --user=eve --topic=shop-a").lines().skip(2).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        " eve deny describe-configs topic * 0:0:0:0:0:0:0:1", " eve allow read topic shop-* *");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | users remove admin --yes                          | no administrator would remain
            1 | users role admin look                             | no administrator would remain
            1 | acls revoke admin --cluster --yes                 | no administrator would remain
            1 | acls deny * --cluster --operation=all             | no administrator would remain
            1 | users remove admn --yes                           | did you mean admin?
            1 | users add OU=nodes                                | no user can be called
            1 | users add admin                                   | user admin exists
            2 | users add cy                                      | no terminal to ask for the password
            1 | acls revoke cy --topic=a --yes                    | cy has no such ACL
            2 | acls grant cy --topic=a                           | no operation given
            2 | acls grant cy --producer --topic=a*               | add --prefix
            2 | acls grant cy --producer --topic=a,b              | repeat the option
            2 | acls grant cy --operation=write --group=a         | --group takes read,
            2 | acls grant cy --producer --topic=a --host=a.test  | expected one IP address
            """)
    void a_mistake_is_refused(int status, String command, String message) {
        assertThat(admin(status, command)).contains(message);
    }
}
