/** The routes below {@code /console/api/}: one thin JAX-RS resource for each area. */
package dev.millrace.console.api;
