package dev.millrace.schemas.registry.model;

/** Selects versions or subjects by whether they are soft-deleted. */
public enum Visibility {
    LIVE,
    DELETED,
    ALL;

    public static Visibility withDeleted(boolean included) {
        return included ? ALL : LIVE;
    }

    public boolean shows(boolean deleted) {
        return this == ALL || deleted == (this == DELETED);
    }
}
