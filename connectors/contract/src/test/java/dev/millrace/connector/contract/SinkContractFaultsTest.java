package dev.millrace.connector.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class SinkContractFaultsTest {

    @AfterEach
    void repair() {
        LittleSinkConnector.fault = SinkFault.NONE;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void names_the_promise_that_a_sink_breaks(SinkFault fault) {
        LittleSinkConnector.fault = fault;

        assertThat(ContractRun.failures(LittleSinkContractTest.class, fault.promise))
                .as("failures of a sink with the fault " + fault)
                .anySatisfy(message -> assertThat(message).contains(fault.promise));
    }
}
