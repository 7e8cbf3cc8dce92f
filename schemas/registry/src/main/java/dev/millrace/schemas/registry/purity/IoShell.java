package dev.millrace.schemas.registry.purity;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a package that owns threads, clients or sockets. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PACKAGE)
public @interface IoShell {}
