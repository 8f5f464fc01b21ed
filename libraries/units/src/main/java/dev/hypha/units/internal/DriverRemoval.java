package dev.hypha.units.internal;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;

/// Takes the JDBC drivers of a unit out of the [DriverManager], where they would keep its classes. That shows drivers
/// only to code of the same class loader, so each unit gets a copy of this class.
public final class DriverRemoval implements Runnable {
    /// For the unit's loader.
    public DriverRemoval() {}

    @Override
    public void run() {
        for (Driver each : Collections.list(DriverManager.getDrivers())) {
            try {
                if (getClass().getClassLoader().equals(each.getClass().getClassLoader())) {
                    DriverManager.deregisterDriver(each);
                }
            } catch (SQLException e) {
                throw new IllegalStateException(each + " stays registered", e);
            }
        }
    }
}
