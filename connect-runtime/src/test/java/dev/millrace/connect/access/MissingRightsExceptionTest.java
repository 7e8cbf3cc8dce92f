package dev.millrace.connect.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

class MissingRightsExceptionTest {

    @Test
    void names_each_right_and_its_command_in_one_line() {
        List<Right> rights =
                List.of(Right.onCluster(AclOperation.DESCRIBE_CONFIGS), Right.onTopic(AclOperation.READ, "orders"));

        assertThat(MissingRightsException.ofServer("worker", rights))
                .hasMessage("The server's own user lacks the rights describe-configs on the cluster, read on topic"
                        + " orders: an administrator runs millrace acls grant worker --operation describe-configs"
                        + " --cluster; millrace acls grant worker --operation read --topic orders");
    }

    @Test
    void keeps_names_from_being_options_or_shell_syntax() {
        assertThat(Right.onGroup(AclOperation.READ, "-it's $a").grantCommand("-b c"))
                .isEqualTo("millrace acls grant --operation read --group='-it'\\''s $a' -- '-b c'");
    }
}
