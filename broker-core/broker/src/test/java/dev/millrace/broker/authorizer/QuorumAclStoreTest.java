package dev.millrace.broker.authorizer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;

class QuorumAclStoreTest {

    @Test
    void refuses_more_filters_than_the_controller_can_compare_in_seconds() {
        QuorumAclStore store = new QuorumAclStore(null, null, () -> 100_000);

        assertThat(store.deleteAcls(null, Collections.nCopies(201, AclBindingFilter.ANY)))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(InvalidRequestException.class)
                .withMessageContaining("send 200 at most");
    }
}
