package dev.millrace.broker.request.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.TestBroker;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;
import org.junit.jupiter.api.Test;

class DescribeUserScramCredentialsHandlerTest {

    @Test
    void refuses_an_unknown_user_in_the_words_of_kafka() {
        assertThat(errorFor("ada")).isEqualTo("Attempt to describe a user credential that does not exist: ada");
    }

    @Test
    void refuses_a_repeated_user_in_the_words_of_kafka() {
        assertThat(errorFor("ada", "ada"))
                .isEqualTo("Cannot describe SCRAM credentials for the same user twice in a single request: ada");
    }

    private static String errorFor(String... users) {
        var request = new DescribeUserScramCredentialsRequestData()
                .setUsers(Stream.of(users)
                        .map(user -> new UserName().setName(user))
                        .toList());
        return new TestBroker()
                .send(request, DescribeUserScramCredentialsResponse.class)
                .data()
                .results()
                .get(0)
                .errorMessage();
    }
}
