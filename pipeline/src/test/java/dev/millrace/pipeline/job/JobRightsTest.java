package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.graph.JobTopics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRightsTest {

    private final JobRights rights = new JobRights(
            "app",
            new JobTopics(
                    Set.of("in"), List.of(), Set.of("app-out"), Set.of(), Set.of(), false, Map.of(), Set.of(), false));

    @ParameterizedTest
    @CsvSource({
        "in, --operation read --topic in",
        "app-out, --operation write --topic app-out",
        "app-changelog, --topic app- --prefix"
    })
    void the_right_on_a_topic_follows_from_its_use(String topic, String grant) {
        assertThat(rights.remedy(new TopicAuthorizationException(Set.of(topic))))
                .endsWith(grant);
    }

    @Test
    void the_group_and_the_transactions_have_the_jobs_name() {
        assertThat(rights.remedy(new GroupAuthorizationException("no"))).endsWith("--operation read --group app");
        assertThat(rights.remedy(new TransactionalIdAuthorizationException("no")))
                .endsWith("--operation write --transactional-id app- --prefix");
    }
}
