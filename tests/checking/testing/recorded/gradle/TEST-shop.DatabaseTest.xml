<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="shop.DatabaseTest" tests="1" skipped="0" failures="1" errors="0" timestamp="2026-12-26T17:26:06.489Z" hostname="host" time="0.034">
  <properties/>
  <testcase name="initializationError" classname="shop.DatabaseTest" time="0.007">
    <failure message="java.lang.IllegalStateException: no database" type="java.lang.IllegalStateException">java.lang.IllegalStateException: no database
	at shop.DatabaseTest.open(DatabaseTest.java:4)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
</failure>
  </testcase>
  <system-out><![CDATA[]]></system-out>
  <system-err><![CDATA[]]></system-err>
</testsuite>
