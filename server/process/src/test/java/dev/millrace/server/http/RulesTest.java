package dev.millrace.server.http;

import static dev.millrace.connect.access.HttpRole.ADMINISTER;
import static dev.millrace.connect.access.HttpRole.LOOK;
import static dev.millrace.connect.access.HttpRole.OPERATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.PrincipalAcls;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class RulesTest {

    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");

    private static final Rules RULES = new Rules(List.of(
            Rule.of("GET", "/", LOOK),
            Rule.of("GET", "/things/{name}", LOOK),
            Rule.of("GET", "/things/secrets", ADMINISTER),
            Rule.of("PUT", "/things/{name}", OPERATE),
            Rule.of("POST", "/subjects/{subject}/versions", OPERATE, Rule.Kind.REGISTRATION)));

    /** May write all topics but {@code pay}. */
    private static final Caller LOOKER = new Caller(
            ALICE,
            LOOK,
            new PrincipalAcls(
                    ALICE,
                    "10.0.0.1",
                    List.of(write(AclPermissionType.ALLOW, "*"), write(AclPermissionType.DENY, "pay"))),
            null);

    private static AclBinding write(AclPermissionType permission, String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", AclOperation.WRITE, permission));
    }

    private static boolean allows(String request) {
        String[] parts = request.split(" ");
        return RULES.lacks(LOOKER, parts[0], parts[1]).isEmpty();
    }

    @Test
    void a_role_allows_its_routes_in_their_usual_spellings() {
        assertThat(List.of("GET /", "GET /things/a", "HEAD /things/a", "GET //things/a/", "GET /things/a%2Fb%3Bc"))
                .allMatch(RulesTest::allows);
    }

    @Test
    void no_spelling_of_a_path_picks_a_weaker_rule() {
        assertThat(List.of(
                        "GET /things/secrets",
                        "HEAD /things/secrets",
                        "GET /things/secrets/",
                        "GET /things/%73ecrets",
                        "GET /things/secrets;a=b",
                        "GET /things//secrets",
                        "GET /things/..",
                        "GET /things/%2e",
                        "GET /things/%zz"))
                .noneMatch(RulesTest::allows);
    }

    @Test
    void an_unknown_route_needs_an_administrator() {
        assertThat(List.of("GET /other", "OPTIONS /things/a", "get /things/a", "DELETE /things/a"))
                .noneMatch(RulesTest::allows);
        assertThat(RULES.lacks(Caller.ANYONE, "GET", "/other")).isEmpty();
    }

    @Test
    void a_refusal_names_the_role() {
        assertThat(RULES.lacks(LOOKER, "PUT", "/things/a")).contains("the role operate");
    }

    @Test
    void a_producer_registers_only_the_subjects_of_its_topics() {
        assertThat(List.of("orders-key", "orders-value"))
                .allMatch(subject -> allows("POST /subjects/" + subject + "/versions"));
        assertThat(List.of("pay-value", "%70ay-value", ":.:pay-value", "pay-value%0A", "com.example.Order", "-key"))
                .noneMatch(subject -> allows("POST /subjects/" + subject + "/versions"));
    }
}
