package dev.millrace.rows.contract;

/** Marks a transformation or predicate that defines all settings that it reads. A strict check refuses any other setting. */
public interface StrictSettings {}
