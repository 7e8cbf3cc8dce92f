package dev.millrace.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectorLedgerTest {

    @Test
    void a_table_that_gets_a_row_after_its_description_is_not_empty() {
        var ledger = new ConnectorLedger();
        ledger.onEmptyTable("empty");
        ledger.onProduced("empty", 1);
        ledger.onEmptyTable("filled");
        ledger.onProduced("filled", 2);

        assertThat(ledger.descriptions()).isEqualTo(2);
        assertThat(ledger.emptyTables()).isEqualTo(1);
    }
}
