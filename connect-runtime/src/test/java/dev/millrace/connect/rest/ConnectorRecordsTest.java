package dev.millrace.connect.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.access.PrincipalAcls;
import dev.millrace.connect.worker.answer.ConnectorType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class ConnectorRecordsTest {

    private static final String QUEUE = "errors.deadletterqueue.topic.name";
    private static final String ELSEWHERE = "consumer.override.bootstrap.servers";

    @Test
    void shows_the_messages_of_a_sink_to_a_reader_of_all_its_topics() {
        Map<String, String> config = Map.of("topics", "a, b");

        assertThat(ConnectorRecords.showsMessages(readerOf("a", "b"), ConnectorType.SINK, config))
                .isTrue();
        assertThat(ConnectorRecords.showsMessages(readerOf("a"), ConnectorType.SINK, config))
                .isFalse();
    }

    @Test
    void shows_no_reader_the_messages_of_a_part_whose_records_no_acl_covers() {
        Caller reader = readerOf("*");

        assertThat(List.of(ConnectorType.SOURCE, ConnectorType.JOB, ConnectorType.UNKNOWN))
                .noneMatch(type -> ConnectorRecords.showsMessages(reader, type, Map.of("topics", "a")));
        assertThat(List.of(
                        Map.of("topics.regex", "a.*"),
                        Map.of("topics", "${env:TOPICS}"),
                        Map.of("topics", "a", ELSEWHERE, "other:9092")))
                .noneMatch(config -> ConnectorRecords.showsMessages(reader, ConnectorType.SINK, config));
    }

    @Test
    void gives_dead_letters_to_a_reader_of_their_topic_and_to_an_administrator() {
        Map<String, String> config = Map.of("topics", "a", QUEUE, " a-dlq ");

        assertThatCode(() -> ConnectorRecords.requireDeadLetters(readerOf("a-dlq"), config))
                .doesNotThrowAnyException();
        assertThatCode(() -> ConnectorRecords.requireDeadLetters(caller(HttpRole.ADMINISTER), config))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ConnectorRecords.requireDeadLetters(readerOf("a"), config))
                .isInstanceOf(MissingRightsException.class)
                .hasMessageStartingWith("User ada lacks the right read on topic a-dlq:");
    }

    @Test
    void gives_no_reader_the_dead_letters_on_other_brokers() {
        assertThatThrownBy(() -> ConnectorRecords.requireDeadLetters(
                        readerOf("*"), Map.of(QUEUE, "dlq", ELSEWHERE, "other:9092")))
                .hasMessageContaining("need the role administer");
    }

    private static Caller readerOf(String... topics) {
        return caller(HttpRole.OPERATE, topics);
    }

    private static Caller caller(HttpRole role, String... topics) {
        var ada = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "ada");
        List<AclBinding> acls = Stream.of(topics)
                .map(topic -> new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry(ada.toString(), "*", AclOperation.READ, AclPermissionType.ALLOW)))
                .toList();
        return new Caller(ada, role, new PrincipalAcls(ada, "127.0.0.1", acls), null);
    }
}
