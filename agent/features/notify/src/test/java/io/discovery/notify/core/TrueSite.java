package io.discovery.notify.core;

import io.discovery.catalog.ExpectedCommands;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.Silence;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * What really happens on four machines, and what their operator does. It writes to the catalog as
 * agents do, and never reads it.
 */
final class TrueSite {
  static final List<String> SERVICES = List.of("web", "cache", "db");

  enum Power {
    ON,
    CRASHED,
    SHUT_DOWN,
    RETIRED
  }

  static final class Machine {
    final String name;
    final List<String> services;
    final Set<String> broken = new HashSet<>();
    Power power = Power.ON;
    long changedAt;

    Machine(String name, String... services) {
      this.name = name;
      this.services = List.of(services);
    }

    boolean serves(String service) {
      return power == Power.ON && !broken.contains(service);
    }
  }

  final List<Machine> machines =
      List.of(
          new Machine("n0", "web", "db"),
          new Machine("n1", "web", "cache"),
          new Machine("n2", "web", "cache"),
          new Machine("n3", "web"));

  /** The last one of each name. */
  private final Map<String, Silence> silences = new HashMap<>();

  private final Site site;
  private final Random random;

  TrueSite(Site site, Random random) {
    this.site = site;
    this.random = random;
    if (random.nextBoolean()) {
      SERVICES.forEach(each -> site.ports.put(each, 80));
    }
  }

  /** The machines on which the service should run. */
  List<Machine> of(String service) {
    return machines.stream()
        .filter(each -> each.power != Power.RETIRED && each.services.contains(service))
        .toList();
  }

  boolean isOut(String service) {
    return !of(service).isEmpty() && of(service).stream().noneMatch(each -> each.serves(service));
  }

  boolean isSilenced(String name) {
    Silence silence = silences.get(name);
    return silence != null && silence.fromMillis() <= site.now && site.now < silence.untilMillis();
  }

  /** Repairs and starts all machines that are not retired. */
  void heal() {
    for (Machine each : machines) {
      each.broken.clear();
      if (each.power != Power.RETIRED) {
        power(each, Power.ON);
      }
    }
  }

  void change() {
    Machine machine = machines.get(random.nextInt(machines.size()));
    String service = machine.services.get(random.nextInt(machine.services.size()));
    boolean ofNode = random.nextBoolean();
    String name = ofNode ? machine.name : service;
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> site.acknowledge(name, random.nextBoolean() ? 0 : 900);
      case 3 -> site.apply(new AlertCommands.Withdraw(name));
      case 4 -> silence(ofNode ? Silence.Kind.NODE : Silence.Kind.SERVICE, name);
      default -> change(machine, service);
    }
  }

  private void change(Machine machine, String service) {
    int choice = random.nextInt(6);
    if (machine.power != Power.ON) {
      power(machine, choice < 2 ? Power.RETIRED : Power.ON);
    } else if (choice < 3) {
      power(machine, choice == 0 ? Power.CRASHED : Power.SHUT_DOWN);
    } else {
      if (!machine.broken.remove(service)) {
        machine.broken.add(service);
      }
      power(machine, Power.ON);
    }
  }

  private void silence(Silence.Kind kind, String name) {
    site.apply(new AlertCommands.EndSilences(new Silence.Target(kind, name)));
    long from = random.nextBoolean() ? 0 : 300;
    silences.put(name, site.silence(kind, name, from, from + 1200));
  }

  private void power(Machine machine, Power power) {
    machine.power = power;
    machine.changedAt = site.now;
    switch (power) {
      case ON -> {
        site.boot(machine.name, true, machine.services.toArray(String[]::new));
        machine.broken.forEach(each -> site.service(machine.name, each, false));
      }
      case CRASHED -> site.machine(machine.name, false);
      case SHUT_DOWN -> site.shutDown(machine.name);
      case RETIRED -> site.apply(new ExpectedCommands.Retire(machine.name, "ann"));
    }
  }
}
