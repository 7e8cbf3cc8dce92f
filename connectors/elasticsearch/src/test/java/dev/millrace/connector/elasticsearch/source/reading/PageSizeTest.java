package dev.millrace.connector.elasticsearch.source.reading;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PageSizeTest {

    private final PageSize size = new PageSize(1000, 1_000_000);

    @Test
    void starts_small_and_grows_with_small_documents() {
        assertThat(size.documents()).isEqualTo(100);
        size.received(100, 10_000);
        assertThat(size.documents()).isEqualTo(1000);
    }

    @Test
    void shrinks_with_large_documents() {
        size.received(100, 10_000_000);
        assertThat(size.documents()).isEqualTo(10);
        size.received(10, 100_000_000);
        assertThat(size.documents()).isEqualTo(1);
    }

    @Test
    void halves_after_a_page_that_is_too_large_to_receive() {
        size.shrink();
        assertThat(size.documents()).isEqualTo(50);
        size.received(1, 10_000_000);
        size.shrink();
        assertThat(size.documents()).isEqualTo(1);
    }

    @Test
    void grows_step_by_step_after_large_documents() {
        size.received(1, 10_000_000);
        size.received(1, 100);
        assertThat(size.documents()).isEqualTo(10);
    }
}
