package dev.millrace.connector.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class SourceContractFaultsTest {

    @AfterEach
    void repair() {
        LittleSourceConnector.fault = SourceFault.NONE;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void names_the_promise_that_a_source_breaks(SourceFault fault) {
        LittleSourceConnector.fault = fault;

        assertThat(ContractRun.failures(LittleSourceContractTest.class, fault.promise))
                .as("failures of a source with the fault " + fault)
                .anySatisfy(message -> assertThat(message).contains(fault.promise));
    }
}
