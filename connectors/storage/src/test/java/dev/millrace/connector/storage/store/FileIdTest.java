package dev.millrace.connector.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileIdTest {

    private static final FileId MONDAY = new FileId("7", 100, true);

    @Test
    void tells_a_file_from_a_deleted_one_that_had_its_inode() {
        assertThat(new FileId("7", 200, true).isSameFile(MONDAY)).isFalse();
        assertThat(new FileId("7", 100, true).isSameFile(MONDAY)).isTrue();
    }

    @Test
    void trusts_the_inode_where_the_file_system_keeps_no_birth_times() {
        assertThat(new FileId("7", 200, false).isSameFile(MONDAY)).isTrue();
        assertThat(new FileId("8", 100, false).isSameFile(MONDAY)).isFalse();
    }

    @Test
    void is_no_file_s_where_there_are_no_inodes() {
        assertThat(FileId.NONE.isSameFile(FileId.NONE)).isFalse();
        assertThat(FileId.parse(FileId.NONE.toString())).isEqualTo(FileId.NONE);
    }

    @Test
    void is_read_as_it_was_stored() {
        assertThat(FileId.parse(MONDAY.toString())).isEqualTo(MONDAY);
    }
}
