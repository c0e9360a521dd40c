"""Analyzes many bundles in one run, and summarizes them in tables and on one page.

The JSON report of each bundle is the result that counts. Tables and pages are made from these reports alone.
"""
